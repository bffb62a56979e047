# yaml-language-server: $schema=../scenario.schema.json
name: leader-read-quorum
title: ReadIndex prevents stale reads from a deposed leader
claim: >
  Like leader-read-local, with ReadIndex: a leader serves a read only after a quorum confirms its
  leadership. The deposed leader gets no confirmation and does not respond, so the client switches
  to the new leader.
source: 'Raft §8; dissertation §6.4'
protocol: raft
topology: { servers: [a, b, c, d, e], clients: 2 }
config: { reads: readIndex, electionTimeout: [10s, 20s], heartbeat: 20ms, attemptTimeout: 80ms }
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
properties: { linearizable: holds }
