// The faults of a swarm run: which kinds it draws, how often, and whether it aims them.

import type { CampaignHints } from '../../protocols/index.ts';
import {
  expandNames,
  listOmittedFaults,
  omitUntolerated,
  type RunSubject,
} from '../../scenario/index.ts';
import {
  affectsClients,
  findMissingTopology,
  isAutoProfile,
  LONG_KINDS,
  NEMESIS_KINDS,
  NEMESIS_PROFILES,
  PLAIN_KILL,
  PLAIN_POWER_LOSS,
  resolveWeights,
  selectFaults,
  SHORT_KINDS,
  type NemesisKind,
  type RandomStream,
} from '../../sim/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { isSuite } from '../documents/suite.ts';
import { drawAdminWeights, listOffers } from './swarm-admin.ts';

type Weights = Partial<Record<NemesisKind, number>>;

/** The nodes of a protocol have no sockets, handle no signals, and offer no operations. */
export const PROTOCOL_KINDS: readonly NemesisKind[] = selectFaults([
  '!needs-sockets',
  '!sends-sigterm',
  '!needs-offer',
]);
/** The kinds that destroy synced data. They need `expendableDisks`. */
const DATA_LOSS: readonly NemesisKind[] = selectFaults(['loses-synced-data']);
const CRASH_LOOPS: readonly NemesisKind[] = selectFaults(['interrupts-recovery']);
const DATA_LOSS_PPM = 150_000;
const AIMED_PPM = 700_000;
const THEME_PPM = 700_000;

/** Kinds that work together against any protocol. A wide mix seldom combines them. */
const THEMES: readonly (readonly NemesisKind[])[] = [
  selectFaults(['isolates', 'hits-servers', 'hits-one'], [...PLAIN_KILL, 'hits-one']),
  CRASH_LOOPS,
  CRASH_LOOPS,
  selectFaults(['fails-fsync'], PLAIN_POWER_LOSS),
  selectFaults(['loses-unsynced-data', 'hits-many']),
  selectFaults(
    [...PLAIN_KILL, 'hits-one'],
    [...PLAIN_POWER_LOSS, 'hits-one'],
    ['interrupts-write'],
    ['blocks-fsync'],
  ),
  selectFaults(
    ['holds-messages', 'hits-servers'],
    ['pauses', 'hits-servers', 'hits-one'],
    ['cuts-one-way'],
    ['duplicates-messages', 'short'],
  ),
  selectFaults(
    ['steps-clock', 'hits-one'],
    ['pauses', 'hits-clients', 'short'],
    ['holds-messages', 'hits-clients'],
  ),
];

/**
 * Draws the profile of random faults for a generated scenario.
 * @param focus What the protocol suggests for this run, if it has a focus.
 */
export function drawNemesis(
  document: ScenarioDocument,
  protocol: RunSubject | undefined,
  focus: CampaignHints['focuses'][number] | null,
  stream: RandomStream,
): Pick<ScenarioDocument, 'nemesis' | 'disk'> {
  const { nemesis } = document;
  if (nemesis === undefined) return {};
  const settings = typeof nemesis === 'string' ? { profile: nemesis } : nemesis;
  if (isAutoProfile(settings)) return { nemesis: settings };
  // A run loses data only once, so it needs only one of these kinds.
  const loss = stream.chance(DATA_LOSS_PPM)
    ? stream.pick([...DATA_LOSS, 'disk-loss'] as const)
    : null;
  const base =
    settings.weights === undefined
      ? listAllowed(document, protocol, loss)
      : resolveWeights(settings.weights);
  // The compiler decides on a profile that the user has named.
  if (Object.keys(base).length === 0)
    return (settings.profile ?? 'default') === 'default' ? { nemesis: undefined } : {};
  const canAim = protocol !== undefined && protocol.planner === undefined;
  const isAimed = canAim && stream.chance(AIMED_PPM);
  const theme = focus?.kinds ?? (canAim && stream.chance(THEME_PPM) ? stream.pick(THEMES) : null);
  const short = drawWeights(base, SHORT_KINDS, theme && [...theme, ...DATA_LOSS], stream);
  const hasLongFocus = LONG_KINDS.some((kind) => theme?.includes(kind));
  const long = drawWeights(base, LONG_KINDS, hasLongFocus ? theme : null, stream);
  // Aimed isolations test the most, but leave too few operations for a contended run.
  const isolates = isAimed && focus?.isContended !== true && (base['isolate-one'] ?? 0) > 0;
  const outages = protocol?.campaign?.holderOutages?.filter((kind) => base[kind]) ?? [];
  const gapMs = stream.pick(isAimed ? [40, 80, 150] : [60, 150, 400]);
  const forMs = stream.pick(isAimed ? [100, 150, 200] : [60, 200, 600]);
  return {
    // A crash loop adds little on a disk that writes in order.
    ...(CRASH_LOOPS.some((kind) => kind in short) && {
      disk: { ...document.disk, unsynced: 'subset' },
    }),
    nemesis: {
      ...settings,
      weights: {
        ...(isolates && { 'isolate-one': 1 }),
        ...Object.fromEntries(DATA_LOSS.filter((kind) => base[kind]).map((kind) => [kind, 4])),
        ...Object.fromEntries(outages.map((kind) => [kind, 1])),
        ...short,
        ...long,
        ...drawAdminWeights(listOffers(document, protocol), short, stream),
      },
      ...(Object.keys(short).length > 0 && {
        gap: [`${gapMs}ms`, `${gapMs * 4}ms`],
        for: [`${forMs}ms`, `${forMs * 4}ms`],
        ...(isAimed && { aimed: settings.aimed ?? '100%' }),
      }),
    },
  };
}

/** Returns whether the random faults of a document may destroy synced data. */
export function losesData({ nemesis }: ScenarioDocument): boolean {
  return typeof nemesis === 'object' && DATA_LOSS.some((kind) => nemesis.weights?.[kind]);
}

/**
 * Returns the kinds of the profile that can act and that no assumption rules out.
 * In a suite, the profile `default` stands for every kind.
 */
export function listAllowed(
  document: ScenarioDocument,
  protocol: RunSubject | undefined,
  loss: NemesisKind | null,
): Weights {
  const { nemesis } = document;
  const profile = (typeof nemesis === 'string' ? nemesis : nemesis?.profile) ?? 'default';
  const { weights } = NEMESIS_PROFILES[profile]!;
  if (protocol === undefined) return weights;
  const names = expandNames(document.topology.servers, 'n');
  const config = protocol.parseConfig(document.config ?? {}, names.length);
  const fatal = listOmittedFaults(protocol, config, names.length, document.assumes);
  if (protocol.selfDriven) return omitUntolerated(weights, fatal);
  const isIndependent = protocol.hasIndependentServers?.(config) ?? false;
  const servers = names.length - protocol.setupNodes.length;
  const size = { servers, linked: servers, isIndependent };
  const hasClients = expandNames(document.topology.clients, 'c').length > 0;
  const impossible = NEMESIS_KINDS.filter((kind) =>
    affectsClients(kind) ? !hasClients : findMissingTopology(kind, size) !== null,
  );
  const disks = protocol.campaign?.expendableDisks?.(config as never, names);
  const drawn = loss !== null && disks?.length === 0 ? 'disk-damage' : loss;
  const losses = DATA_LOSS.filter((kind) => disks === undefined || kind !== drawn);
  const kinds = [...PROTOCOL_KINDS, ...(protocol.searchSettings?.extraFaults ?? [])];
  const all = Object.fromEntries(kinds.map((kind) => [kind, weights[kind] ?? 1]));
  const isWidened = isSuite(document) && profile === 'default';
  return omitUntolerated(isWidened ? all : weights, [...fatal, ...impossible, ...losses]);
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
