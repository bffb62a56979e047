import { checkSpecification } from './check-specification.ts';
import { RAFT_RUNS } from './raft-runs.ts';
import { recordRaft } from './record-raft.ts';

const WORKLOAD = 'workload: { mix: { write: 1, read: 1 }, think: [50ms, 200ms] }';
const createScenario = (lines: string): string =>
  `topology: { servers: 3, clients: 2 }\nduration: 2s\n${WORKLOAD}\n${lines}`;

const FUZZED = createScenario('faults: default');
const CLOSE_ELECTIONS = createScenario('config: { electionTimeout: [150ms, 151ms] }');
const REORDERED = createScenario('network: { reorder: 30%, reorderBy: 200ms, duplicate: 30% }');
const SLOW_LEADER = createScenario('faults: [{ at: 500ms, kind: stalled-disk, target: leader }]');

/** A heartbeat of term 1 arrives after its sender has restarted and won term 2. */
const LATE_HEARTBEAT = `
topology: { servers: [a, b, c], clients: [c1, c2] }
network: { latency: 2ms }
duration: 3s
faults:
  - { at: 1ms, kind: fire-timer, target: a, timer: election }
  - { at: 1500ms, kind: message, from: a, to: b, type: AppendEntries, nth: 1, arrives: [1800ms] }
  - { at: 1600ms, for: 20ms, kind: kill, target: a }
  - { at: 1630ms, kind: fire-timer, target: a, timer: election }
  - { at: 1850ms, kind: partition, groups: [[a, c1], [b, c, c2]] }
script:
  - { at: 100ms, client: c1, do: write, key: x, value: 1 }
  - { at: 200ms, client: c2, do: read, key: x }
  - { at: 2600ms, client: c1, do: read, key: x }`;

checkSpecification({
  file: 'raft.qnt',
  invariants: [
    'electionSafety',
    'logMatching',
    'leaderCompleteness',
    'stateMachineSafety',
    'readsAreFresh',
  ],
  witnesses: ['committedInTwoTerms', 'servedRead'],
  walks: 5,
  walkLength: 250,
  directedRuns: RAFT_RUNS,
  weakenings: [
    ['Set(NO_VOTE, candidate).contains(s.memory.votedFor)', 'true', 'electionSafety', 'split vote'],
    ['term > lastTerm(log)', 'true', 'leaderCompleteness', 'shorter log'],
    ['term == lastTerm(log)', 'true', 'leaderCompleteness', 'longer but older log'],
    ['index >= log.length()', 'true', 'leaderCompleteness', 'shorter log'],
    [
      'bool = «termAt(log, index) == term»',
      'index <= log.length()',
      'logMatching',
      'conflicting follower',
    ],
    [
      'termAt(stored, prevIndex + k + 1) == entries[k].term',
      'false',
      'leaderCompleteness',
      'reordered entries',
    ],
    [
      '2 * members.size() > servers.keys().size()',
      '2 * members.size() >= servers.keys().size()',
      'electionSafety',
      'two halves',
    ],
    ['isQuorum(s.votes)', 'true', 'electionSafety', 'unsynced vote, beginSync'],
    ['«s.role == Candidate»,', 'true', 'electionSafety', 'former leader'],
    ['«not(isStale)» and isGranted', 'true', 'electionSafety', 'late vote'],
    ['and «isGranted»', 'true', 'electionSafety', 'split vote'],
    ['votedFor: «i» }', 'NO_VOTE', 'electionSafety', 'split vote'],
    ['votes: «Set(i)»', 's.votes.union(Set(i))', 'leaderCompleteness', 'former leader'],
    ['s.memory == s.disk', 'true', 'electionSafety', 'unsynced vote, beginSync'],
    ['s.memory == s.syncing', 'true', 'electionSafety', 'unsynced vote, endSync'],
    ['if («isStale») reply', 'false', 'leaderCompleteness', 'deposed leader'],
    ['«isStale» or s.role', 'false', 'leaderCompleteness', 'late acknowledgement'],
    [
      'min(request.commit, lastNew)',
      'request.commit',
      'stateMachineSafety',
      'conflicting follower',
    ],
    [
      'matchIndex: «lastNew»',
      'max(lastNew, s.memory.log.length())',
      'leaderCompleteness',
      'replies that store nothing',
    ],
    ['matchIndex: «zeros»', 's.matchIndex', 'leaderCompleteness', 'inherited matchIndex'],
    ['ackedRound: «zeros»', 's.ackedRound', 'readsAreFresh', 'inherited rounds'],
    ['mayCount(s, index)', 'true', 'leaderCompleteness', 'Figure 8'],
    ['isQuorum(holders)', 'true', 'leaderCompleteness', 'unsynced entry, beginSync'],
    [
      '«s.role == Leader»,\n      s.commit',
      'true',
      'leaderCompleteness',
      'progress of a former leader',
    ],
    [
      'termAt(s.disk.log, index) == termAt(s.memory.log, index)',
      'true',
      'leaderCompleteness',
      'unsynced leader',
    ],
    [
      'termAt(s.memory.log, s.commit) == s.memory.term',
      'true',
      'readsAreFresh',
      'read at a new leader',
    ],
    ['served.forall(read => isConfirmed(i, read))', 'true', 'readsAreFresh', 'deposed leader'],
    ['> «read.round»', 'read.round - 1', 'readsAreFresh', 'deposed leader'],
    ['if (isStale) 0 else round', 'round', 'readsAreFresh', 'inherited rounds'],
    ['«s.role == Leader», update(i, { ...s, memory', 'true', 'logMatching', 'former leader'],
    ['«s.role == Leader»,\n      i != j', 'true', 'stateMachineSafety', 'former leader'],
  ],
  record: recordRaft,
  runs: [
    ...[1, 2].map((seed) => ({ scenario: FUZZED, seed })),
    // The scenarios of the planted bugs must be accepted without them.
    ...[CLOSE_ELECTIONS, REORDERED, SLOW_LEADER].map((scenario) => ({ scenario, seed: 1 })),
  ],
  exercised: [
    ['becomeLeader', 0],
    ['becomeLeader', 1],
    ['commitUpTo'],
    ['serveRead'],
    ['hasCommitted'],
  ],
  bugs: [
    ['double-vote', 'hasState', CLOSE_ELECTIONS],
    ['no-up-to-date-check', 'hasState', FUZZED],
    ['half-is-enough', 'becomeLeader', FUZZED],
    ['vote-before-sync', 'wasSent', FUZZED],
    ['leader-resumes-after-restart', 'becomeLeader', FUZZED],
    ['stale-leader-accepted', 'hasState', FUZZED],
    ['unconditional-truncation', 'hasState', REORDERED],
    ['acknowledges-whole-log', 'wasSent', REORDERED],
    ['commit-regresses', 'hasState', REORDERED],
    ['ack-before-sync', 'wasSent', FUZZED],
    ['match-set-at-send', 'commitUpTo', FUZZED],
    ['leader-counts-unsynced', 'commitUpTo', SLOW_LEADER],
    ['reply-at-append', 'hasCommitted', FUZZED],
    ['local-leader-read', 'serveRead', FUZZED],
    ['read-before-quorum', 'serveRead', FUZZED],
  ],
  incident: {
    bug: 'stale-round-echoed',
    scenario: LATE_HEARTBEAT,
    seed: 1,
    step: 'wasSent',
    rule: 'if (isStale) 0 else round',
    invariant: 'readsAreFresh',
  },
});
