import { CONSISTENCIES, findConsistency, isConsistency, LEVEL_TABLE } from '../../checker/index.ts';

/** The default consistency level, for protocols that do not state another. */
export const LINEARIZABLE = 'linearizable';
export const CHECKERS_AGREE = 'checkers-agree';
export const LIVENESS = 'liveness';
export const QUORUM_COMMITS = 'quorum-commits';
export const STATE_BOUNDED = 'state-bounded';
export const TRAFFIC_BOUNDED = 'traffic-bounded';
export const ENDS = 'ends';
export const NO_EXCEPTIONS = 'no-exceptions';
export const FAULTS_TOOK_EFFECT = 'faults-took-effect';
export const COVERAGE = 'coverage';
/** Present, and not exercised, only in a run that did not expose a risk of its settings. */
export const SETTINGS_TRIED = 'settings-tried';

export const NO_HUNG_REQUESTS = 'no-hung-requests';
export const SERVICE_RECOVERS = 'service-recovers';
export const NO_DUPLICATE_SIDE_EFFECTS = 'no-duplicate-side-effects';

export const BUG_ACTS = 'bug-acts';

export const EXPECTATIONS_MET = 'expectations-met';

/**
 * Present, and inconclusive, only in a run that used an unsupported feature. It cannot be declared.
 */
export const FULLY_SIMULATED = 'fully-simulated';

/** The description of each built-in property, for `splitbrain list` and the reference. */
export const BUILT_IN_DESCRIPTIONS: Readonly<Record<string, string>> = {
  [LINEARIZABLE]: LEVEL_TABLE[LINEARIZABLE].description,
  [CHECKERS_AGREE]:
    "The history checker's verdict agrees with the order in which the servers applied the operations.",
  [LIVENESS]:
    'After the faults end, every client reads, and with a workload also writes, within the `liveness` bound.',
  [STATE_BOUNDED]: 'The tables, logs and timers of an idle system drain after their retention.',
  [TRAFFIC_BOUNDED]: 'No node retries without a pause.',
  [QUORUM_COMMITS]:
    'During faults, a quorum that no fault affects commits within the stated bound.',
  [ENDS]: 'The run finishes before it reaches `maxEvents`.',
  [NO_EXCEPTIONS]: 'No node throws an uncaught exception.',
  [FAULTS_TOOK_EFFECT]:
    'Every scheduled fault has an effect; otherwise the run is inconclusive. `mayMiss: true` exempts a fault.',
  [BUG_ACTS]: 'The planted bug changes the run; otherwise the run is inconclusive.',
  [COVERAGE]:
    'Some requests succeed, including those in `require.okDuringFaults`; otherwise the run is inconclusive.',
  [EXPECTATIONS_MET]:
    "The operation outcomes, events, states and metrics match the scenario's `require` section.",
};

/** Names the invariant that requires an operation of `adapter.admin` to work after the heal. */
export function nameAdminProperty(operation: string): string {
  return `${operation}-succeeds`;
}

/** Returns the meaning of one of the {@link DECLARABLE_PROPERTIES}. */
export function describeProperty(name: string): string {
  return isConsistency(name) ? LEVEL_TABLE[name].description : BUILT_IN_DESCRIPTIONS[name]!;
}

export const BUILT_IN_PROPERTIES: readonly string[] = Object.keys(BUILT_IN_DESCRIPTIONS);

/** The properties that a scenario may declare with any protocol. */
export const DECLARABLE_PROPERTIES: readonly string[] = [
  ...new Set([...BUILT_IN_PROPERTIES, ...CONSISTENCIES]),
];

/**
 * Resolves an alias of a consistency level, as `splitbrain check` does. Other names are unchanged.
 */
export function resolvePropertyName(name: string): string {
  return findConsistency(name) ?? name;
}
