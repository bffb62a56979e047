# yaml-language-server: $schema=../scenario.schema.json
name: leader-read-local
title: 'Stale read: a deposed leader serves reads from local state'
claim: >
  Like leader-read-quorum, but any server that considers itself leader serves reads without a quorum
  check. The deposed leader returns an overwritten value.
source: 'Raft §8; dissertation §6.4'
protocol: raft
topology: { servers: [a, b, c, d, e], clients: 2 }
config: { reads: leaderLocal, electionTimeout: [10s, 20s], heartbeat: 20ms, attemptTimeout: 80ms }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 2s
script:
  - { id: w1, at: 100ms, client: c1, do: write, key: x, value: 1 }
  - { id: r1, at: 200ms, client: c2, do: read, key: x }
  - { id: w2, at: 500ms, client: c1, do: write, key: x, value: 2 }
  - { id: r2, when: { operation: w2, is: completed }, after: 10ms, client: c2, do: read, key: x }
faults:
  - { id: b-leads, at: 10ms, kind: fire-timer, target: b, timer: election }
  # The partition separates {a, b} from {c, d, e}. c1 reaches only the majority; c2 reaches both
  # sides.
  - { id: cut, at: 300ms, kind: partition, groups: [[a, b], [c, d, e, c1]], for: 1200ms }
  - { id: e-leads, at: 350ms, kind: fire-timer, target: e, timer: election }
properties: { linearizable: violated }
