import {
  CONSISTENCY_LEVELS,
  consistencyNamed,
  isConsistencyLevel,
} from '../../checker/consistency/lattice/consistency.ts';

/** What every run is judged by, whatever the protocol, unless that one promises another consistency; its invariants come on top. */
export const LINEARIZABLE = 'linearizable';
/** The protocol's witness from inside and the history checker do not contradict each other; else one of them is wrong. */
export const CHECKERS_AGREE = 'checkers-agree';
/** After the heal, every client was served within the stated bound. */
export const LIVENESS = 'liveness';
/** While faults went on, a quorum that none of them touched committed what it had to within the stated bound. */
export const QUORUM_COMMITS = 'quorum-commits';
/** The run came to its end before its limit of events. */
export const ENDS = 'ends';
/** No exception left a node's code. */
export const NO_EXCEPTIONS = 'no-exceptions';
/** Every fault the scenario names began and had an effect; if not, the run proves nothing. */
export const FAULTS_BITE = 'faults-bite';
/** What `require:` asks for happened; if not, the run proves nothing. */
export const COVERAGE = 'coverage';

/** A planted bug that broke nothing made another run than correct code; if not, the run proves nothing about it. */
export const BUG_ACTS = 'bug-acts';

/** Operations ended, events happened and servers stood as `require:` tells. */
export const AS_TOLD = 'as-told';

/** Present, and inconclusive, only in a run that used an unsupported feature. It cannot be declared. */
export const FULLY_SIMULATED = 'fully-simulated';

/** What each property of every run says of it, for lists and pages. */
export const BUILT_IN_MEANINGS: Readonly<Record<string, string>> = {
  [LINEARIZABLE]:
    'Answers are as if all operations took effect one after another, each between its call and its return.',
  [CHECKERS_AGREE]:
    'What servers say of the order of operations does not contradict what the history of the clients shows.',
  [LIVENESS]:
    'After the faults have ended, every client is served within the bound of `liveness:`.',
  [QUORUM_COMMITS]:
    'While faults go on, a quorum that none of them touches commits within the stated bound.',
  [ENDS]: 'The run comes to its end before its limit of events.',
  [NO_EXCEPTIONS]: 'No exception leaves the code of a node.',
  [FAULTS_BITE]:
    'Every fault that the scenario names has an effect; else the run proves nothing. `mayMiss: true` exempts a fault.',
  [BUG_ACTS]: 'A planted bug changes the run; else the run proves nothing about it.',
  [COVERAGE]:
    'Requests succeed, and what `require:` asks for happens; else the run proves nothing.',
  [AS_TOLD]:
    'What happens in the run is what `require:` says (operations, events, states); else the description of the scenario is wrong.',
};

export const BUILT_IN_PROPERTIES: readonly string[] = Object.keys(BUILT_IN_MEANINGS);

/** What a scenario may declare whatever the protocol. */
export const DECLARABLE_PROPERTIES: readonly string[] = [
  ...new Set([...BUILT_IN_PROPERTIES, ...CONSISTENCY_LEVELS]),
];

/** The property that a scenario means by a name: consistency levels have several, as for `splitbrain check`. */
export function propertyNamed(name: string): string {
  const level = consistencyNamed(name);
  return level !== undefined && isConsistencyLevel(level) ? level : name;
}
