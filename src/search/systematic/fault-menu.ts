// The kinds of fault that the search tries, and which of them a scenario allows.

import { listOmittedFaults, omitUntolerated, type Scenario } from '../../scenario/index.ts';
import { NEMESIS_KINDS, selectFaults, type FaultSelector } from '../../sim/index.ts';
import { PROTOCOL_KINDS } from '../strategies/swarm-faults.ts';
import { listCuts, type Cut } from './cuts.ts';
import { listNodeActions, type NodeAction } from './node-actions.ts';
import { readTopology } from './topology.ts';

const CRASH: FaultSelector = ['restarts', '!sends-sigterm', '!needs-disk', '!interrupts-recovery'];
const ONE_CRASH: FaultSelector = [...CRASH, '!hits-many'];
const GROUP_CRASH: FaultSelector = [...CRASH, 'hits-many'];

/**
 * Each kind, with the random faults that have its effect. The names are those of the summary, which
 * also names each random fault that no selector here matches.
 */
const KINDS = {
  'lost message': [['drops-messages']],
  'late message': [['delays-messages'], ['reorders-messages']],
  'held connection': [['delays-messages'], ['holds-messages']],
  'copied message': [['duplicates-messages']],
  'reset connection': [['resets-connections']],
  isolation: [['isolates']],
  'one-way cut': [['cuts-one-way']],
  partition: [['splits-servers'], ['overlaps-majorities']],
  kill: [[...ONE_CRASH, '!loses-unsynced-data']],
  'kill between writes': [['interrupts-write', '!loses-unsynced-data']],
  'kill of a minority': [[...GROUP_CRASH, '!loses-unsynced-data']],
  'power loss': [
    [...ONE_CRASH, 'loses-unsynced-data'],
    ['interrupts-write', 'loses-unsynced-data'],
  ],
  'power loss of a majority': [[...GROUP_CRASH, 'loses-unsynced-data']],
  'power loss of all servers': [[...GROUP_CRASH, 'loses-unsynced-data']],
  pause: [['pauses']],
  'held fsync': [['delays-fsync']],
  'failed fsync': [['fails-fsync']],
  'lost disk': [['empties-disk']],
  'clock drift': [['drifts-clock']],
  'clock step': [['steps-clock', '!jumps-clock']],
  'clock jump': [['jumps-clock']],
  'frozen clock': [['freezes-clock']],
} as const satisfies Record<string, readonly FaultSelector[]>;

export type StepFaultKind = keyof typeof KINDS;
export type Side = 'servers' | 'clients';

/** The number of these faults grows exponentially with the number of servers. */
const GROUPED: readonly StepFaultKind[] = [
  'partition',
  'kill of a minority',
  'power loss of a majority',
];

const ENTRIES = (Object.keys(KINDS) as StepFaultKind[])
  .flatMap((kind) =>
    (['servers', 'clients'] as const).map((side) => ({
      kind,
      side,
      random: selectFaults(
        ...KINDS[kind].map((terms: FaultSelector) => [...terms, `hits-${side}`] as const),
      ),
    })),
  )
  .filter(({ random }) => random.length > 0);
const UNMATCHED = NEMESIS_KINDS.filter(
  (one) => !ENTRIES.some(({ random }) => random.includes(one)),
);
const EVERY_KIND = Object.fromEntries(NEMESIS_KINDS.map((kind) => [kind, 1]));

/** The random faults that a scenario asks for. */
export interface FaultWishes {
  readonly weights: Readonly<Partial<Record<string, number>>>;
  readonly hasOwnWeights: boolean;
  readonly fromUs: number;
  readonly untilUs: number;
}

export interface FaultMenu extends Pick<FaultWishes, 'fromUs' | 'untilUs'> {
  readonly allowed: Readonly<Record<Side, ReadonlySet<StepFaultKind>>>;
  readonly cuts: readonly Cut[];
  readonly nodeActions: readonly NodeAction[];
  /** The kinds that the scenario does not tolerate or ask for, such as `pause of clients`. */
  readonly omitted: readonly string[];
  /** The faults that it tolerates and asks for, but that the search cannot enumerate. */
  readonly unenumerated: readonly string[];
}

/**
 * As for random faults, explicit weights may ask for what an assumption rules out.
 * @param isSampled A sample leaves clocks, groups and lost disks to the random seeds.
 */
export function createFaultMenu(
  scenario: Scenario,
  { weights, hasOwnWeights, fromUs, untilUs }: FaultWishes,
  isSampled: boolean,
): FaultMenu {
  const { subject, config } = scenario;
  const topology = readTopology(scenario);
  const { clients, expendable } = topology;
  const tolerated = omitUntolerated(EVERY_KIND, [
    ...listOmittedFaults(subject, config, scenario.servers.length, scenario.assumes),
    ...(expendable === undefined ? selectFaults(['loses-synced-data']) : []),
    ...(expendable?.length === 0 ? selectFaults(['empties-disk']) : []),
  ]);
  const isChosen = (random: readonly string[]): boolean => {
    const wanted = random.filter((one) => (weights[one] ?? 0) > 0);
    const fatal = random.filter((one) => !(one in tolerated));
    const isTolerated =
      fatal.length === 0 || (hasOwnWeights && fatal.some((one) => wanted.includes(one)));
    return wanted.length > 0 && isTolerated;
  };
  const entries = ENTRIES.filter(({ side }) => side === 'servers' || clients.length > 0);
  const allowed = { servers: new Set<StepFaultKind>(), clients: new Set<StepFaultKind>() };
  for (const { kind, side, random } of entries) if (isChosen(random)) allowed[side].add(kind);
  const isAllowed = ({ kind, side }: Pick<NodeAction, 'kind' | 'side'>): boolean =>
    allowed[side].has(kind);
  const omitted = entries
    .filter((entry) => !isAllowed(entry))
    .map(({ kind, side }) =>
      allowed.servers.has(kind) || allowed.clients.has(kind) ? `${kind} of ${side}` : kind,
    );
  return {
    allowed,
    cuts: listCuts(topology, (cut) => isAllowed(cut) && !(isSampled && GROUPED.includes(cut.kind))),
    nodeActions: isSampled ? [] : listNodeActions(topology, isAllowed),
    omitted: [
      ...new Set(omitted),
      ...UNMATCHED.filter((one) => PROTOCOL_KINDS.includes(one) && !isChosen([one])),
    ],
    unenumerated: [
      ...UNMATCHED.filter((one) => isChosen([one])),
      ...(topology.isGroupable ? [] : GROUPED.filter((kind) => allowed.servers.has(kind))),
    ],
    fromUs,
    untilUs,
  };
}
