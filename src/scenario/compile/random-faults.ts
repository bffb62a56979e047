import { listExcludedFaults } from '../../protocols/index.ts';
import {
  affectsClients,
  countShare,
  createLatencySampler,
  fillBag,
  findMissingTopology,
  generateAdminRequests,
  generateLongFaults,
  generateSchedule,
  NEMESIS_GENERATORS,
  NEMESIS_KINDS,
  RANDOM_SERVER,
  RandomStream,
  replaceLeader,
  SHORT_KINDS,
  withPrimaryOutage,
  withReplicaOutage,
  type AimOptions,
  type Fault,
  type NemesisKind,
  type NemesisProfile,
  type Simulation,
  type TargetSelector,
} from '../../sim/index.ts';
import { listOpenRisks } from '../model/open-risks.ts';
import { isBasedOnBuiltIn } from '../model/registry.ts';
import type { Scenario } from '../model/scenario.ts';
import { confineDataLoss } from './data-loss.ts';
import { listFailovers } from './failover-times.ts';
import { drawHolderOutage } from './holder-outage.ts';
import { drawOutlastingFaults } from './outlasting-faults.ts';
import { listProtocolRoles, type ProtocolRoles } from './protocol-roles.ts';
import { getSystemTimes, USUAL_TIMEOUT_US } from './system-times.ts';
import { omitSetupNodes, listLinkedNodes } from '../model/subject.ts';

/** The time in which the clients of a run work, from the start of its fault phase. */
export interface WorkPeriod {
  readonly fromUs: number;
  readonly untilUs: number;
}

/** The faults that are known before a run, and how it draws further ones. */
export interface FaultSchedule {
  readonly faults: Fault[];
  /** Draws the faults of an extension of the fault phase. */
  readonly drawMore?: (fromUs: number, untilUs: number) => Fault[];
  readonly aim?: AimOptions;
  readonly aimsAtOnDemandMarks?: boolean;
}

/** The share of the timed faults that a run with aimed faults keeps. They provoke the rare steps. */
const TIMED_SHARES_PPM = [0, 0, 250_000, 500_000];
/** A user's protocol has no standard suite, so the named profiles aim in this share of its runs. */
const OWN_PROTOCOL_AIMED_PPM = 500_000;
/** Marks that a protocol emits only on demand slow a run down. */
const ON_DEMAND_MARKS_PPM = 200_000;

/**
 * Returns the scenario's scheduled faults, followed by the random faults generated from the seed.
 */
export function createFaultSchedule(
  scenario: Scenario,
  simulation: Simulation,
  shortWork: WorkPeriod | null,
): FaultSchedule {
  const { faults: scheduled, nemesis, durationUs } = scenario;
  if (nemesis === null) return { faults: [...scheduled] };
  // These streams are separate from the run's streams, so replaying the generated schedule gives
  // the same trace hash.
  const createStream = (name: string): RandomStream =>
    new RandomStream(simulation.streams.seed, `faults/nemesis/${name}`);
  const profile = withRiskyFaults(scenario, nemesis);
  // Spare clients are the adversary's means to give a victim work.
  const hasEpisodes =
    scenario.workload?.spareClients !== undefined && nemesis.aimedPpm === 1_000_000;
  const outage = hasEpisodes ? null : drawHolderOutage(scenario, createStream('holder'));
  // The outage has the first part of the run to itself.
  const fromUs = outage === null ? nemesis.fromUs : Math.round(durationUs / 3);
  const untilUs = Math.min(nemesis.untilUs ?? Infinity, durationUs);
  const omitted = omitImpossibleKinds(scenario, nemesis, simulation);
  const { subject, config, servers } = scenario;
  const roles = listProtocolRoles(subject, config, servers);
  const times = getSystemTimes(scenario);
  const taken = new Set(scheduled.map((fault) => fault.id));
  const confine = confineDataLoss(scenario, createStream('disk'));
  const adapt = (drawn: Fault): Fault => {
    const id = taken.has(drawn.id) ? `drawn-${drawn.id}` : drawn.id;
    const action = replaceLeader(drawn.action, selectCentral(roles));
    const fault = confine({ ...drawn, id, action });
    return roles.quorum.length < servers.length ? widenShare(fault, servers) : fault;
  };
  const short = withReplicaOutage(
    withPrimaryOutage(
      generateSchedule(profile, fromUs, untilUs, createStream('schedule'), omitted),
      profile,
      listFailovers(subject, config),
      fromUs,
      untilUs,
      createStream('primary'),
    ),
    nemesis.hasReplicaOutage === true ? listReplicaGroups(scenario) : [],
    fromUs,
    untilUs,
    createStream('replicas'),
  );
  const long = generateLongFaults(profile, fromUs, untilUs, times, createStream('long'), omitted);
  if (outage !== null) long.push(outage);
  long.push(...drawOutlastingFaults(scenario, omitted, createStream('outlasting')));
  const requests = generateAdminRequests(profile, fromUs, untilUs, createStream('admin'));
  const duringWork =
    shortWork === null
      ? []
      : generateSchedule(
          scaleProfile(profile, shortWork),
          Math.max(fromUs, shortWork.fromUs),
          Math.min(untilUs, shortWork.untilUs),
          createStream('work'),
          omitted,
        ).map((fault, index) => ({ ...fault, id: `work${index + 1}` }));
  const combine = (timed: readonly Fault[]): Fault[] => [
    ...scheduled,
    ...[
      ...duringWork,
      ...timed,
      ...requests,
      ...long.map((fault) => aimAtHolder(fault, roles)),
    ].map(adapt),
  ];
  let extensions = 0;
  const drawMore = (startUs: number, endUs: number): Fault[] => {
    const name = `more${++extensions}`;
    const lastUs =
      nemesis.untilUs === durationUs ? endUs : Math.min(endUs, nemesis.untilUs ?? endUs);
    return generateSchedule(profile, startUs, lastUs, createStream(name), omitted).map((fault) =>
      adapt({ ...fault, id: `${name}-${fault.id}` }),
    );
  };
  const isOwn = !subject.selfDriven && !isBasedOnBuiltIn(subject);
  const { aimedPpm = isOwn && nemesis.hasOwnWeights !== true ? OWN_PROTOCOL_AIMED_PPM : 0 } =
    nemesis;
  const stream = createStream('aimed');
  const bag = fillBag(profile, SHORT_KINDS).filter((kind) => !omitted.includes(kind));
  if (bag.length === 0 || !stream.chance(aimedPpm)) return { faults: combine(short), drawMore };
  const [drawMessageUs, drawSyncUs] = [scenario.network.latency, scenario.disk.syncLatency].map(
    createLatencySampler,
  );
  const drawHopUs = (): number => drawMessageUs!(stream) + drawSyncUs!(stream);
  const keptPpm = hasEpisodes ? 0 : stream.pick(TIMED_SHARES_PPM);
  return {
    faults: combine(short.filter(() => stream.chance(keptPpm))),
    drawMore,
    aim: {
      profile,
      bag,
      fromUs,
      untilUs,
      stream,
      hasEpisodes,
      hurriesTimers: scenario.faults.some(({ action }) => action.kind === 'limit-timer'),
      timeoutUs: subject.campaign?.timeoutUs?.(config as never) ?? USUAL_TIMEOUT_US,
      drawHopUs,
      adapt,
      healsAll: scenario.heal.kind === 'all',
    },
    aimsAtOnDemandMarks: stream.chance(ON_DEMAND_MARKS_PPM),
  };
}

/** The default profile also gets the faults that an open risk needs, if it has none of them. */
function withRiskyFaults(
  scenario: Scenario,
  { profile, isDefault }: NonNullable<Scenario['nemesis']>,
): NemesisProfile {
  const { weights } = profile;
  const excluded = listExcludedFaults(scenario.assumes);
  const added = (isDefault === true ? listOpenRisks(scenario) : [])
    .flatMap(({ faults = [], isRare }) =>
      isRare || faults.some((one) => weights[one]) ? [] : faults,
    )
    .filter((kind) => !excluded.includes(kind));
  if (added.length === 0) return profile;
  return {
    ...profile,
    weights: { ...weights, ...Object.fromEntries(added.map((kind) => [kind, 3])) },
  };
}

/** About two faults start in the period, and most end in time for the clients to see the result. */
function scaleProfile(profile: NemesisProfile, { fromUs, untilUs }: WorkPeriod): NemesisProfile {
  const scale = (share: number): number => Math.max(1, Math.round(share * (untilUs - fromUs)));
  return {
    ...profile,
    gapMinUs: scale(0.02),
    gapMaxUs: scale(0.8),
    forMinUs: Math.min(profile.forMinUs, scale(0.02)),
    forMaxUs: Math.min(profile.forMaxUs, scale(1)),
  };
}

/** A scenario may have fewer nodes than its simulation. */
function listReplicaGroups({ subject: { replicaGroups = [] }, servers }: Scenario): string[][] {
  return replicaGroups
    .map((group) => group.filter((name) => servers.includes(name)))
    .filter(({ length }) => length > 1);
}

/** An outage of a client matters most while it holds a lock. */
function aimAtHolder(fault: Fault, { moving }: ProtocolRoles): Fault {
  const { action } = fault;
  const isForClient = 'target' in action && action.target.kind === 'random-clients';
  if (!isForClient || !moving.includes('holder')) return fault;
  const target = { kind: 'role', role: 'holder' } as const;
  return { ...fault, action: { ...action, target } };
}

function selectCentral({ central, fixed }: ProtocolRoles): TargetSelector {
  if (central === null) return RANDOM_SERVER;
  const names = fixed[central];
  return names === undefined
    ? { kind: 'role', role: central }
    : { kind: 'nodes', names, role: central };
}

/**
 * A random fault picks its majority or minority from all servers, so that it also hits those outside
 * the quorum, such as the resource that a lock protects.
 */
function widenShare(fault: Fault, servers: readonly string[]): Fault {
  const { action } = fault;
  const kind = 'target' in action ? action.target.kind : undefined;
  if (kind !== 'majority' && kind !== 'minority') return fault;
  const target = { kind: 'random', count: countShare(servers.length, kind) } as const;
  return { ...fault, action: { ...action, target } as Fault['action'] };
}

/**
 * Returns the kinds to leave out because they cannot act on the topology, and notes those that the
 * user will miss.
 */
function omitImpossibleKinds(
  { servers: allServers, clients, subject, config, network }: Scenario,
  { profile, hasOwnWeights }: NonNullable<Scenario['nemesis']>,
  { limits }: Simulation,
): readonly NemesisKind[] {
  const servers = omitSetupNodes(subject, allServers);
  const linked = listLinkedNodes(subject, servers, clients).length;
  const isIndependent = subject.hasIndependentServers?.(config) ?? false;
  const size = { servers: servers.length, linked, isIndependent };
  const kinds = NEMESIS_KINDS.filter((kind) => (profile.weights[kind] ?? 0) > 0);
  const findMissing = (kind: NemesisKind): string | null => {
    if (affectsClients(kind) && clients.length === 0) return 'clients';
    const isLate = NEMESIS_GENERATORS.get(kind)!.faultKind === 'late';
    if (isLate && network.fifo === true) return 'links that may reorder messages';
    return findMissingTopology(kind, size);
  };
  const impossible = kinds.filter((kind) => findMissing(kind) !== null);
  const hasNoOther = impossible.length === kinds.length;
  if (impossible.length > 0 && (hasNoOther || hasOwnWeights === true)) {
    const needs = impossible.map((kind) => `${kind} needs ${findMissing(kind)!}`);
    limits.note({
      kind: 'fault-cannot-act',
      message: `${hasNoOther ? 'None of the random faults can act on this topology' : 'Random faults that cannot act on this topology were skipped'}: ${needs.join(', ')}.`,
    });
  }
  // An empty schedule would meet every coverage goal, although no fault was tested.
  return hasNoOther ? [] : impossible;
}
