import { checkSpecification } from './check-specification.ts';
import { variant } from './quint.ts';
import { recordTwoPhaseCommit } from './record-two-phase-commit.ts';
import { COMMIT_RUNS } from './two-phase-commit-runs.ts';

const createScenario = (faults: string, servers = 4): string => `
topology: { servers: ${servers}, clients: 3 }
duration: 2s
workload: { mix: { transfer: 3, order: 1, audit: 1 }, think: [50ms, 200ms] }
faults: ${faults}`;

const FUZZED = createScenario('default');
const TWO_PHASES_ONLY = `${FUZZED}\nconfig: { onePhase: false, readOnlyVote: false }`;
const ONE_MANAGER = createScenario('default', 2);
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
  walks: 20,
  walkLength: 40,
  directedRuns: COMMIT_RUNS,
  weakenings: [
    [
      't.replies == t.participants',
      't.replies != Set()',
      'atomicity',
      'two writers, no prepare, coordinator power loss',
    ],
    [
      't.participants == t.replies',
      'true',
      'atomicity',
      'two writers, no prepare, coordinator power loss',
    ],
    [
      '«transactions.get(tx).phase == Unknown» and',
      'true',
      'atMostOnce',
      'two writers, no prepare sync, participant power loss',
    ],
    [
      'and «not(isLogged(COORDINATOR, tx, CommitRecord))»',
      'true',
      'atMostOnce',
      'two writers, no prepare sync, participant power loss',
    ],
    [
      'not(answers.contains(false))',
      'true',
      'failureHasNoEffect',
      'two writers, no prepare sync, abort',
    ],
    [
      '= «isDurable(rm, tx, PrepareRecord)»',
      'isLogged(rm, tx, PrepareRecord)',
      'atomicity',
      'two writers, no prepare sync, coordinator power loss',
    ],
    [
      '= «isDurable(COORDINATOR, tx, CommitRecord)»',
      'isLogged(COORDINATOR, tx, CommitRecord)',
      'successIsDurable',
      'two writers, no decision sync, coordinator power loss',
    ],
    [
      '= «isDurable(rm, tx, CommitRecord)»',
      'isLogged(rm, tx, CommitRecord)',
      'atomicity',
      'two writers, no commit sync, participant power loss',
    ],
    [
      '= «isDurable(rm, tx, AbortRecord)»',
      'isLogged(rm, tx, AbortRecord)',
      'failureHasNoEffect',
      'one phase, no commit, lost abort',
    ],
    [
      'transactions.get(tx).readers.contains(rm)',
      'true',
      'successIsDurable',
      'two writers, no decision, coordinator power loss',
    ],
    [
      'Abort => «transactions.get(tx).phase == Unknown»',
      'true',
      'atomicity',
      'two writers, no prepare, coordinator power loss',
    ],
    [
      'wasSent(tx, rm, Commit)',
      'true',
      'atomicity',
      'two writers, no prepare, coordinator power loss',
    ],
    [
      'wasSent(tx, rm, Abort)',
      'true',
      'atomicity',
      'two writers, no prepare, coordinator power loss',
    ],
    ['branch != Committed', 'true', 'atomicity', 'two writers, no commit, abort'],
    ['body == Ack', 'true', 'atomicity', 'two writers, no prepare, coordinator power loss'],
    [
      '«t.phase == Active», atCoordinator',
      'true',
      'successIsDurable',
      'two writers, no decision sync, timeout',
    ],
    [
      'has(records, tx, CommitRecord)',
      'false',
      'atomicity',
      'two writers, no commit, coordinator power loss',
    ],
    [
      'has(records, key._1, PrepareRecord)',
      'false',
      'atomicity',
      'two writers, no prepare sync, abort after a restart',
    ],
    [
      'committedAlone != Set()',
      'true',
      'successIsDurable',
      'two writers, no prepare, coordinator power loss',
    ],
    [
      'tx => «not(isLogged(COORDINATOR, tx, CommitRecord))»',
      'true',
      'failureHasNoEffect',
      'two writers, no decision sync, abort',
    ],
    [
      'wasSent(m.tx, m.rm, Refused)',
      'true',
      'failureHasNoEffect',
      'one phase, no commit, lost abort',
    ],
    [
      't.participants == Set(rm)',
      'true',
      'atomicity',
      'two writers, no prepare, coordinator power loss',
    ],
    [
      '«t.phase == Active»,\n      haveAllVoted',
      'true',
      'successIsDurable',
      'two writers, no decision, timeout',
    ],
    [
      '«branches.get((tx, rm)) == Working»,\n    wasSent(tx, rm, OnePhase)',
      'true',
      'failureHasNoEffect',
      'one phase, no commit, abort',
    ],
    [
      '«wasSent(tx, rm, OnePhase)»,',
      'true',
      'atomicity',
      'two writers, no prepare, coordinator power loss',
    ],
    [
      'has(records, key._1, AbortRecord)',
      'false',
      'failureHasNoEffect',
      'one phase, no commit, abort',
    ],
    [
      'not(isLogged(rm, other, CommitRecord))',
      'true',
      'atMostOnce',
      'one phase, no delegation, participant power loss',
    ],
  ],
  record: recordTwoPhaseCommit,
  runs: [
    ...Array.from({ length: 12 }, (_, index) => ({ scenario: FUZZED, seed: index + 1 })),
    ...[1, 2, 3, 4].map((seed) => ({ scenario: TWO_PHASES_ONLY, seed })),
    ...[1, 2, 3, 4].map((seed) => ({ scenario: ONE_MANAGER, seed })),
    // The scenarios of the planted bugs must be accepted without them.
    ...[LOSSY, LATE_REQUEST_AND_RESTART].map((scenario) => ({ scenario, seed: 1 })),
  ],
  exercised: [
    ['answer', true],
    ['answer', false],
    ['forget'],
    ['commitAlone'],
    ['send', 1, 1, variant('ReadOnly')],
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
    ['one-phase-with-two', 'delegate', FUZZED],
    ['one-phase-visible-early', 'isCommitted', ONE_MANAGER],
    ['request-outlives-restart', 'decideCommit', LATE_REQUEST_AND_RESTART],
  ],
  incident: {
    bug: 'abort-forgotten',
    scenario: LATE_REQUEST,
    seed: 1,
    step: 'decideCommit',
    rule: 'not(answers.contains(false))',
    invariant: 'failureHasNoEffect',
  },
});
