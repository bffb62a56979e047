name: 2pc
title: "A small run: one transaction"
seed: 1.s1-17
protocol: commit
topology: { servers: 3, clients: 1 }
config: { readOnlyVote: true, onePhase: true }
network: { latency: [ 1ms, 2ms ] }
disk: { sync: 1ms, unsynced: none }
duration: 1200ms
liveness: { extend: true, check: full, within: 7s }
script:
  - { at: 20ms, client: c1, do: transfer, key: x, value: { to: y, amount: 60 } }
faults:
  - { id: f1, at: 1us, kind: clock-step, target: n1, by: -2s, for: 1us, mayMiss: true }
properties: { linearizable: holds, sequential: holds }
