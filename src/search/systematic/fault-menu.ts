// The kinds of fault that the search tries, and which of them a scenario allows.

import { omitUntolerated, type Scenario } from '../../scenario/index.ts';
import { NEMESIS_KINDS, selectFaults, type FaultSelector } from '../../sim/index.ts';

const ONE_CRASH: FaultSelector = [
  'restarts',
  '!hits-many',
  '!sends-sigterm',
  '!needs-disk',
  '!interrupts-recovery',
];

/** Each kind, with the random faults that have its effect. The names are those of the summary. */
const KINDS = {
  'lost message': [['drops-messages']],
  'late message': [['delays-messages'], ['reorders-messages']],
  'held connection': [['delays-messages'], ['holds-messages']],
  'copied message': [['duplicates-messages']],
  'reset connection': [['needs-sockets']],
  kill: [[...ONE_CRASH, '!loses-unsynced-data']],
  'kill between writes': [['interrupts-write', '!loses-unsynced-data']],
  'power loss': [[...ONE_CRASH, 'loses-unsynced-data']],
  pause: [['pauses']],
  'held fsync': [['blocks-fsync']],
  isolation: [['isolates']],
  'failed fsync': [['fails-fsync']],
} as const satisfies Record<string, readonly FaultSelector[]>;

export type StepFaultKind = keyof typeof KINDS;
export type Side = 'servers' | 'clients';

const SAMPLED_ONLY: readonly StepFaultKind[] = ['isolation', 'failed fsync'];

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
  /** Such as `pause of clients`. */
  readonly omitted: readonly string[];
}

/** As for random faults, explicit weights may ask for what the settings do not tolerate. */
export function createFaultMenu(
  { subject, config }: Scenario,
  { weights, hasOwnWeights, fromUs, untilUs }: FaultWishes,
  isSampled: boolean,
): FaultMenu {
  const tolerated = omitUntolerated(EVERY_KIND, subject.fatal?.(config) ?? []);
  const allowed = { servers: new Set<StepFaultKind>(), clients: new Set<StepFaultKind>() };
  const omitted: string[] = [];
  for (const { kind, side, random } of ENTRIES) {
    if (!isSampled && SAMPLED_ONLY.includes(kind)) continue;
    const wanted = random.filter((one) => (weights[one] ?? 0) > 0);
    const fatal = random.filter((one) => !(one in tolerated));
    const isTolerated =
      fatal.length === 0 || (hasOwnWeights && fatal.some((one) => wanted.includes(one)));
    if (wanted.length > 0 && isTolerated) allowed[side].add(kind);
    else omitted.push(side === 'servers' ? kind : `${kind} of clients`);
  }
  return { allowed, omitted, fromUs, untilUs };
}
