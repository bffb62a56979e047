# yaml-language-server: $schema=../scenario.schema.json
name: log-matching-no-check
title: 'Bug: logs diverge without the AppendEntries consistency check'
claim: >
  A planted bug makes a follower append entries without checking the previous entry. After it has
  missed some entries, its log is no longer a prefix of any other.
source: 'Raft §5.3'
protocol: raft
bug: no-consistency-check
topology: { servers: [s1, s2, s3], clients: 0 }
config:
  {
    reads: readIndex,
    electionTimeout: [20s, 30s],
    heartbeat: 40ms,
    sessions: false,
    attemptTimeout: 60ms,
    logs: [[1, 1, 2], [1, 1, 2], [1, 1, 1, 1]],
  }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 300ms
liveness: none
faults:
  - { id: s1-leads, at: 10ms, kind: fire-timer, target: s1, timer: election }
properties:
  { log-matching: violated, state-machine-safety: violated, deterministic-apply: violated }
