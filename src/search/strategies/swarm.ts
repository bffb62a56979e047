// Overview: Strategies that generate a scenario from a seed. This file randomizes the configuration
// (swarm testing), `priorities.ts` delays messages by server priority (PCT), `guided.ts` mutates
// schedules for coverage, and `directed.ts` applies the setup that a planted bug needs. Each
// returns an ordinary scenario document, which can be replayed and shrunk.

import {
  ConfigError,
  type CampaignHints,
  type ConfigInput,
  type ProtocolDefinition,
} from '../../protocols/index.ts';
import {
  expandNames,
  omitUntolerated,
  parseDurationUs,
  toRunSubject,
  writeDuration,
  type FaultEntry,
  type TriggerEntry,
} from '../../scenario/index.ts';
import {
  findMissingTopology,
  isAutoProfile,
  LONG_KINDS,
  NEMESIS_KINDS,
  NEMESIS_PROFILES,
  RandomStream,
  SHORT_KINDS,
  type NemesisKind,
} from '../../sim/index.ts';
import type { ScenarioDocument, Subject } from '../documents/document.ts';
import { isSuite, withoutSuiteTag } from '../documents/suite.ts';
import { withPortableRequire } from './portable-require.ts';
import { adjustLivenessBound, getPortableLiveness, healQuorumCore } from './swarm-liveness.ts';
import { drawDoubleFailover, drawEarlyElections, drawReelection } from './swarm-elections.ts';
import { omit } from '../../util/index.ts';

type Weights = Partial<Record<NemesisKind, number>>;

/** The share of runs with the fewest servers that the protocol accepts, where quorums degenerate. */
const SMALLEST_TOPOLOGY_PPM = 150_000;
/** The share of runs that test elections, if the protocol has them. */
const ELECTION_PPM = 250_000;
/** The share of the other runs in which a leader is elected again, if they are long enough. */
const REELECTION_PPM = 100_000;
const MIN_REELECTION_US = 1_000_000;
/** The share of the other runs whose clients may pause for longer than a usual election timeout. */
const IDLE_PPM = 100_000;
const MAX_CLIENTS = 6;

/**
 * Swarm testing (Groce et al. 2012; TigerBeetle's VOPR). Randomizes the topology, links, disks,
 * workload, features and fault mix, and disables a random half of the fault kinds. Half of the runs
 * focus on one combination of features and faults that the protocol suggests, and half get faults
 * triggered by events.
 */
export function swarmDocument({ document, protocols }: Subject, seed: string): ScenarioDocument {
  const streams = (purpose: string): RandomStream =>
    new RandomStream(seed, `campaign/swarm/${purpose}`);
  const protocol = protocols[document.protocol];
  const shape = streams('shape');
  const focus = pickFocus(protocol?.campaign, streams('focus'));
  const { variants = [], suiteVariants = [] } = protocol?.campaign ?? {};
  const configStream = streams('config');
  const fragments = [
    ...[...variants, ...(isSuite(document) ? suiteVariants : [])].map((group) =>
      configStream.pick(group),
    ),
    focus?.config ?? {},
  ];
  const config = applyFragments(document, fragments, protocol);
  const edges = streams('edges');
  const isSmallest = edges.chance(SMALLEST_TOPOLOGY_PPM);
  const hasSlowDisks = edges.chance(isSmallest ? 500_000 : 50_000);
  const isContended = focus?.isContended ?? false;
  const topology = swarmTopology(document, config, protocol, shape, {
    servers: isSmallest ? 1 : undefined,
    clients: isContended ? MAX_CLIENTS : undefined,
  });
  const untolerated = listUntoleratedKinds({ ...document, config, topology }, protocol);
  const omitted = [...untolerated, ...listImpossibleKinds(topology, config, protocol)];
  const nemesis = swarmNemesis(document, omitted, streams, focus?.kinds ?? null);
  const network = swarmNetwork(document, shape);
  const sync = shape.pick(['500us', '2ms', '10ms']);
  const generated: ScenarioDocument = {
    ...withPortableRequire(document),
    topology,
    config,
    ...(streams('liveness').chance(500_000)
      ? getPortableLiveness(document)
      : healQuorumCore({ ...document, topology }, config, protocol)),
    network,
    disk: {
      ...document.disk,
      sync: hasSlowDisks ? '20ms' : sync,
      unsynced: shape.pick(['none', 'prefix', 'subset'] as const),
    },
    ties: shape.pick(['fifo', 'shuffled'] as const),
    ...(document.workload === undefined
      ? {}
      : { workload: swarmWorkload(document.workload, isContended, streams('workload')) }),
    ...(nemesis === null ? {} : { nemesis }),
    faults: [
      ...(document.faults ?? []),
      ...triggeredFaults(
        { ...document, topology },
        protocol?.marks ?? [],
        protocol?.messageTypes ?? [],
        streams,
      ).map((fault) =>
        isUntolerated(fault, untolerated) ? { ...fault, kind: 'pause' as const } : fault,
      ),
    ],
  };
  return { ...generated, ...adjustLivenessBound(generated, protocol) };
}

/** Returns the swarm configuration for a seed. Without `swarm`, only a suite is changed. */
export function applySwarm(subject: Subject, seed: string, swarm: boolean): ScenarioDocument {
  if (!swarm && !isSuite(subject.document)) return subject.document;
  return withoutSuiteTag(drawElectionRun(subject, seed) ?? swarmDocument(subject, seed));
}

/**
 * Replaces the random faults with an election pattern, on fast links and disks. Returns null for
 * most seeds, and for a scenario that selects its own faults.
 */
function drawElectionRun({ document, protocols }: Subject, seed: string): ScenarioDocument | null {
  const protocol = protocols[document.protocol];
  const hints = protocol?.campaign?.elections;
  const { workload, nemesis, faults = [] } = document;
  if (hints === undefined || workload === undefined || nemesis === undefined) return null;
  if (faults.length > 0 || (typeof nemesis === 'object' && nemesis.weights)) return null;
  const stream = new RandomStream(seed, 'campaign/swarm/elections');
  const isReelection = !stream.chance(ELECTION_PPM);
  const isLong = parseDurationUs(document.duration) >= MIN_REELECTION_US;
  if (isReelection && !(isLong && stream.chance(REELECTION_PPM))) return null;
  const config = applyFragments(document, [hints.config], protocol);
  if (Object.entries(hints.config).some(([key, value]) => config[key] !== value)) return null;
  const topology = swarmTopology(document, config, protocol, stream, { servers: 3 });
  if (expandNames(topology.servers, 'n').length < 3) return null;
  const pattern = isReelection
    ? drawReelection(hints, { ...document, topology }, stream)
    : stream.chance(500_000)
      ? drawDoubleFailover(hints, stream)
      : drawEarlyElections(hints, document, stream);
  const generated: ScenarioDocument = {
    // No operation can succeed during a double failover, so `okDuringFaults` does not apply.
    ...omit(document, 'nemesis', 'require'),
    topology,
    config,
    ...healQuorumCore({ ...document, topology }, config, protocol),
    network: { ...document.network, latency: ['500us', '2ms'] },
    disk: { ...document.disk, sync: '500us' },
    workload: { ...workload, think: pattern.think },
    faults: pattern.faults,
  };
  return { ...generated, ...adjustLivenessBound(generated, protocol) };
}

function pickFocus(
  hints: CampaignHints | undefined,
  stream: RandomStream,
): CampaignHints['focuses'][number] | null {
  if (hints === undefined || hints.focuses.length === 0 || stream.chance(500_000)) return null;
  return stream.pick(hints.focuses);
}

/** Later fragments override earlier ones. A suite keeps its own settings, such as those of `--set`. */
function applyFragments(
  document: ScenarioDocument,
  fragments: readonly ConfigInput[],
  protocol: ProtocolDefinition | undefined,
): ConfigInput {
  const own = document.config ?? {};
  return fragments.reduce((config, fragment) => {
    const changed = { ...config, ...fragment };
    if (!isSuite(document)) return changed;
    const fits =
      Object.keys(fragment).every((key) => !Object.hasOwn(own, key)) &&
      findAcceptedSize(protocol, changed, 1) !== undefined;
    return fits ? changed : config;
  }, own);
}

/** Randomizes the number of nodes, unless another part of the scenario refers to nodes by name. */
function swarmTopology(
  document: ScenarioDocument,
  config: ConfigInput,
  protocol: ProtocolDefinition | undefined,
  stream: RandomStream,
  min: { readonly servers?: number | undefined; readonly clients?: number | undefined },
): ScenarioDocument['topology'] {
  const { servers, clients } = document.topology;
  const usualServers = stream.pick([3, 3, 4, 5, 5]);
  const randomClients = stream.between(min.clients ?? 2, MAX_CLIENTS);
  const named = [
    ...(protocol?.clientConfigKeys ?? []),
    ...Object.keys(protocol?.serverConfigKeys ?? {}),
  ].some((key) => document.config?.[key] !== undefined);
  const free =
    !named &&
    document.faults === undefined &&
    document.script === undefined &&
    document.clocks === undefined &&
    document.network?.links === undefined;
  return {
    servers:
      free && typeof servers === 'number'
        ? (findAcceptedSize(protocol, config, min.servers ?? usualServers) ?? servers)
        : servers,
    ...(clients === undefined
      ? {}
      : { clients: free && typeof clients === 'number' && clients > 0 ? randomClients : clients }),
  };
}

/** Returns the fewest servers, from `minServers` to six, for which the configuration is valid. */
function findAcceptedSize(
  protocol: ProtocolDefinition | undefined,
  config: ConfigInput,
  minServers: number,
): number | undefined {
  for (let servers = minServers; servers <= 6; servers += 1) {
    try {
      protocol?.parseConfig(config, servers);
      return servers;
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
    }
  }
  return undefined;
}

function swarmNetwork(
  document: ScenarioDocument,
  stream: RandomStream,
): ScenarioDocument['network'] {
  // An idle phase requires a network without random faults, so keep the original one.
  if (document.idle !== undefined) return document.network;
  const latencies = [
    ['1ms', '10ms'],
    ['500us', '2ms'],
    ['1ms', '40ms'],
    { exponential: { mean: '8ms' } },
    { bimodal: { fast: ['1ms', '4ms'], slow: ['60ms', '300ms'], slowShare: '2%' } },
  ] as NonNullable<ScenarioDocument['network']>['latency'][];
  const network = {
    ...document.network,
    latency: stream.pick(latencies),
    loss: stream.pick(['0%', '0%', '1%', '5%']),
    duplicate: stream.pick(['0%', '0%', '2%', '10%']),
    reorder: stream.pick(['0%', '0%', '5%']),
  };
  // FIFO links model connections, which never duplicate or reorder messages.
  return document.network?.fifo === true ? { ...network, duplicate: '0%', reorder: '0%' } : network;
}

function swarmWorkload(
  workload: NonNullable<ScenarioDocument['workload']>,
  isContended: boolean,
  stream: RandomStream,
): NonNullable<ScenarioDocument['workload']> {
  if (isContended) return { ...workload, keys: stream.between(1, 2), think: ['1ms', '30ms'] };
  const mix = Object.fromEntries(
    Object.keys(workload.mix).map((f) => [f, stream.chance(250_000) ? 0 : stream.between(1, 6)]),
  );
  return {
    ...workload,
    mix: Object.values(mix).every((weight) => weight === 0) ? workload.mix : mix,
    keys: stream.between(1, 5),
    think: stream.pick([
      ['1ms', '30ms'],
      ['1ms', '5ms'],
      ['20ms', '200ms'],
    ] as [string, string][]),
    ...(stream.chance(IDLE_PPM) && { think: ['1ms', '600ms'] }),
  };
}

/**
 * Returns the fault kinds that the configuration is not designed to tolerate. It is empty if the
 * scenario sets its own fault weights.
 */
function listUntoleratedKinds(
  { nemesis, config = {}, topology }: ScenarioDocument,
  protocol: ProtocolDefinition | undefined,
): readonly string[] {
  if (protocol?.fatal === undefined || (typeof nemesis === 'object' && nemesis.weights)) return [];
  return protocol.fatal(protocol.parseConfig(config, expandNames(topology.servers, 'n').length));
}

/** Returns the fault kinds that cannot act on the servers of a protocol. */
function listImpossibleKinds(
  topology: ScenarioDocument['topology'],
  config: ConfigInput,
  protocol: ProtocolDefinition | undefined,
): readonly string[] {
  if (protocol === undefined || toRunSubject(protocol).kind !== 'protocol') return [];
  const servers = expandNames(topology.servers, 'n').length;
  const isIndependent =
    protocol.hasIndependentServers?.(protocol.parseConfig(config, servers)) ?? false;
  const size = { servers, linked: servers, isIndependent };
  return NEMESIS_KINDS.filter((kind) => findMissingTopology(kind, size) !== null);
}

function isUntolerated({ kind }: FaultEntry, untolerated: readonly string[]): boolean {
  return untolerated.includes(`${kind}-one`);
}

function swarmNemesis(
  document: ScenarioDocument,
  omitted: readonly string[],
  streams: (purpose: string) => RandomStream,
  focus: readonly string[] | null,
): Exclude<ScenarioDocument['nemesis'], string> | null {
  const { nemesis } = document;
  if (nemesis === undefined) return null;
  const settings = typeof nemesis === 'string' ? { profile: nemesis } : nemesis;
  if (isAutoProfile(settings)) return settings;
  const profile = NEMESIS_PROFILES[settings.profile ?? 'default']!;
  const base: Weights = settings.weights ?? omitUntolerated(profile.weights, omitted);
  const stream = streams('nemesis');
  const short = drawWeights(base, SHORT_KINDS, focus, stream);
  const hasLongFocus = LONG_KINDS.some((kind) => focus?.includes(kind));
  const long = drawWeights(base, LONG_KINDS, hasLongFocus ? focus : null, streams('long'));
  const gapMs = stream.pick([60, 150, 400]);
  const forMs = stream.pick([60, 200, 600]);
  return {
    ...settings,
    weights: { ...short, ...long },
    ...(Object.keys(short).length > 0 && {
      gap: [`${gapMs}ms`, `${gapMs * 4}ms`],
      for: [`${forMs}ms`, `${forMs * 4}ms`],
    }),
  };
}

/** Gives new weights to the kinds in focus, or else to a random half. If none remains, all do. */
function drawWeights(
  base: Weights,
  kinds: readonly NemesisKind[],
  focus: readonly string[] | null,
  stream: RandomStream,
): Weights {
  const allowed = kinds.filter((kind) => (base[kind] ?? 0) > 0);
  const weights: Weights = {};
  for (const kind of allowed) {
    const [on, weight] = [stream.chance(500_000), stream.between(1, 8)];
    if (focus === null ? on : focus.includes(kind)) weights[kind] = weight;
  }
  if (Object.keys(weights).length > 0) return weights;
  return Object.fromEntries(allowed.map((kind) => [kind, base[kind]]));
}

/** Generates up to three short faults that are triggered by protocol events. */
function triggeredFaults(
  document: ScenarioDocument,
  marks: readonly string[],
  messageTypes: readonly string[],
  streams: (purpose: string) => RandomStream,
): FaultEntry[] {
  const stream = streams('triggers');
  if (document.nemesis === undefined || marks.length + messageTypes.length === 0) return [];
  if (stream.chance(500_000)) return [];
  const taken = new Set((document.faults ?? []).map(({ id }) => id));
  return Array.from({ length: stream.between(1, 3) }, (_, index): FaultEntry => {
    const id = `t${index + 1}`;
    const free = taken.has(id) ? `triggered-${id}` : id;
    return triggeredFault(document, marks, messageTypes, stream, free);
  });
}

/**
 * Generates a short fault at a mark or at the n-th message of a type. At least one of the two lists
 * must be non-empty.
 */
export function triggeredFault(
  { topology }: ScenarioDocument,
  marks: readonly string[],
  messageTypes: readonly string[],
  stream: RandomStream,
  id: string,
): FaultEntry {
  const onMark = messageTypes.length === 0 || (marks.length > 0 && stream.chance(400_000));
  const when: TriggerEntry = onMark
    ? { mark: stream.pick(marks), nth: stream.between(1, 4) }
    : {
        message: stream.pick(messageTypes),
        on: stream.pick(['sent', 'delivered'] as const),
        nth: stream.between(1, 60),
      };
  // Two servers have no minority.
  const minorityTarget = expandNames(topology.servers, 'n').length < 3 ? 'random 1' : 'minority';
  return {
    id,
    when,
    after: writeDuration(stream.pick([0, 0, 1_000, 20_000])),
    kind: stream.pick(['kill', 'isolate', 'pause', 'power-loss'] as const),
    target: stream.pick(['leader', 'leader', 'random 1', minorityTarget]),
    for: `${stream.pick([30, 100, 300, 800])}ms`,
    mayMiss: true,
  };
}
