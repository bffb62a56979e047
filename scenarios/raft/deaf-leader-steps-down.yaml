# yaml-language-server: $schema=../scenario.schema.json
name: deaf-leader-steps-down
title: 'Asymmetric partition: CheckQuorum, pre-vote and leader stickiness restore availability'
claim: >
  This is the network of deaf-leader-forever. The leader receives no replies and steps down, and the
  followers time out and elect a new leader. Pre-vote keeps the old leader from deposing it.
source: 'Howard and Abraham 2020 (Raft does not guarantee liveness in the face of network faults)'
protocol: raft
topology: { servers: [a, b, c], clients: 1 }
config: { reads: readIndex, sessions: false, checkQuorum: true, preVote: true, stickyLeader: true }
network:
  latency: 5ms
disk: { sync: 1ms }
duration: 4s
liveness: none
script:
  - { id: w0, at: 60ms, client: c1, do: write, key: x, value: 0 }
  - { id: r1, at: 2500ms, client: c1, do: read, key: x }
faults:
  - { id: a-leads, at: 10ms, kind: fire-timer, target: a, timer: election }
  - { id: deaf, at: 1s, kind: one-way, from: [b, c], to: [a] }
require:
  outcomes: { w0: ok, r1: { ok: 0 } }
  events: [{ mark: leader, node: a, times: 1 }, { mark: leader, times: 2 }]
