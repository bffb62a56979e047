import type { NemesisKind } from '../../sim/index.ts';

interface AssumptionEntry {
  /** A noun phrase for the summary. */
  readonly untested: string;
  /** A short kind also stands for its long form. */
  readonly kinds: readonly NemesisKind[];
}

const POWER_LOSSES = [
  'power-loss-one',
  'power-loss-majority',
  'power-loss-at-write',
  'crash-loop',
  'failed-sync',
] as const;

/** Something that the code under test relies on. A suite injects no fault that breaks it. */
export type Assumption =
  | 'keeps no state on disk'
  | 'does not call fsync'
  | 'fsync never fails'
  | 'clocks are accurate'
  | 'processes do not pause'
  | 'clients do not crash'
  | 'messages arrive in order and once';

const ASSUMPTIONS: Readonly<Record<Assumption, AssumptionEntry>> = {
  'keeps no state on disk': {
    untested: 'restarts of servers and disk faults',
    kinds: [
      ...POWER_LOSSES,
      'kill-leader',
      'kill-one',
      'kill-minority',
      'kill-at-write',
      'stop-one',
      'slow-disk',
      'stalled-disk',
    ],
  },
  'does not call fsync': { untested: 'power losses', kinds: [...POWER_LOSSES, 'stalled-disk'] },
  'fsync never fails': { untested: 'errors of fsync', kinds: ['failed-sync'] },
  'clocks are accurate': {
    untested: 'clocks that jump, drift or stop',
    kinds: [
      'clock-drift',
      'clock-step',
      'clock-jump',
      'clock-jump-all',
      'clock-freeze',
      'clock-drift-client',
      'clock-step-client',
    ],
  },
  'processes do not pause': {
    untested: 'process pauses',
    kinds: ['pause-leader', 'pause-one', 'pause-client'],
  },
  'clients do not crash': { untested: 'crashes of clients', kinds: ['kill-client'] },
  'messages arrive in order and once': {
    untested: 'reordered and duplicated messages',
    kinds: ['duplicate', 'reorder', 'duplicate-clients', 'reorder-clients'],
  },
};

export const ASSUMPTION_NAMES = Object.keys(ASSUMPTIONS) as Assumption[];

export function listExcludedFaults(assumptions: readonly Assumption[]): NemesisKind[] {
  return assumptions.flatMap((assumption) => ASSUMPTIONS[assumption].kinds);
}

export function describeUntested(assumption: Assumption): string {
  return `The assumption "${assumption}" leaves out ${ASSUMPTIONS[assumption].untested}.`;
}
