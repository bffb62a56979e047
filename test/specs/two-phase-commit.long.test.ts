import { checkSpecification } from './check-specification.ts';
import { recordTwoPhaseCommit } from './record-two-phase-commit.ts';

const createScenario = (faults: string): string => `
topology: { servers: 4, clients: 3 }
duration: 2s
config: { onePhase: false, readOnlyVote: false }
workload: { mix: { transfer: 3, order: 1 }, think: [50ms, 200ms] }
faults: ${faults}`;

const FUZZED = createScenario('default');
const LOSSY = createScenario('[{ at: 0ms, kind: messages, types: [Vote, Decision], drop: 40% }]');

/** The first copy of a request arrives after its retry has aborted. */
const LATE_REQUEST = `
topology: { servers: [tm, rm1, rm2], clients: [c1] }
network: { latency: 5ms }
duration: 4s
script:
  - { at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - { at: 0s, kind: message, from: c1, to: tm, type: Begin, nth: 1, arrives: [2s] }
  - { at: 0s, kind: message, from: rm1, to: tm, type: Vote, nth: 1, arrives: [] }`;

/** The same, but the coordinator restarts before that copy arrives. */
const LATE_REQUEST_AND_RESTART = `${LATE_REQUEST}
  - { at: 1500ms, for: 100ms, kind: kill, target: tm }`;

checkSpecification({
  file: 'two-phase-commit.qnt',
  invariants: ['atomicity', 'atMostOnce', 'failureHasNoEffect', 'successIsDurable'],
  witnesses: ['endedTransaction', 'committedRetry'],
  walks: 80,
  walkLength: 40,
  weakenings: [
    ['a commit after one vote', 'atomicity', ['t.replies == t.participants', 't.replies != Set()']],
    ['a transaction for every copy of a request', 'atMostOnce', ['    isRequestNew,\n', '']],
    [
      'a commit that is forgotten early',
      'successIsDurable',
      ['t.participants == t.replies', 'true'],
    ],
  ],
  record: recordTwoPhaseCommit,
  runs: [
    ...Array.from({ length: 20 }, (_, index) => ({ scenario: FUZZED, seed: index + 1 })),
    // The scenarios of the planted bugs must be accepted without them.
    ...[LOSSY, LATE_REQUEST_AND_RESTART].map((scenario) => ({ scenario, seed: 1 })),
  ],
  exercised: [
    ['answer', true],
    ['answer', false],
    ['forget'],
    ['abortBranch'],
    ['restart', 0, 1],
    ['restart', 1, 1],
  ],
  bugs: [
    ['no-decision-log', 'send', FUZZED],
    ['decision-before-force', 'send', FUZZED],
    ['majority-commits', 'decideCommit', FUZZED],
    ['silence-is-yes', 'decideCommit', LOSSY],
    ['early-forget', 'forget', FUZZED],
    ['abandons-after-error', 'forget', LOSSY],
    ['late-branch-registered', 'send', FUZZED],
    ['unilateral-commit', 'commitBranch', LOSSY],
    ['unilateral-abort', 'abortBranch', LOSSY],
    ['yes-before-record', 'send', FUZZED],
    ['yes-on-failed-work', 'send', FUZZED],
    ['ack-before-durable', 'send', FUZZED],
    ['request-outlives-restart', 'decideCommit', LATE_REQUEST_AND_RESTART],
  ],
  incident: {
    bug: 'abort-forgotten',
    scenario: LATE_REQUEST,
    seed: 1,
    step: 'decideCommit',
    weakening: ['not(answers.contains(false))', 'true'],
    invariant: 'failureHasNoEffect',
  },
});
