name: causal
title: The standard suite for a causally consistent store
claim: |
  Every region accepts writes and applies them in causal order, so the store is causal but not sequential. Each seed chooses its own settings, topology, links and load.
suiteLevel: causal
seed: "3"
protocol: replication
topology: { servers: 3, clients: 6 }
config: { writes: regions, causal: true, spread: gossip, homes: true, acknowledge: majority, heartbeat: 150ms, operationTimeout: 500ms }
network: { latency: [ 1ms, 10ms ], loss: 1%, duplicate: 0%, reorder: 0% }
disk: { sync: 10ms, unsynced: subset, torn: 0% }
ties: shuffled
duration: 2s
liveness: { extend: true, within: 9s }
workload: { mix: { read: 3, write: 1, delete: 1 }, keys: 8, deletedKeys: 1, think: [ 4.762ms, 14.286ms ] }
faults:
  profile: default
  weights: { isolate-one: 1, crash-loop: 7, late: 3, late-copy: 3, long-kill-leader: 8, long-isolate-client: 8, late-clients: 6, late-copy-clients: 2 }
  gap: [ 40ms, 160ms ]
  for: [ 100ms, 400ms ]
  aimed: 100%
  from: 666.667ms
  scheduled:
    - { id: lag-n1, at: 0s, for: 666.667ms, kind: clog, from: n1, to: n2, mayMiss: true }
    - { id: lag-n2, at: 0s, for: 666.667ms, kind: clog, from: n2, to: n3, mayMiss: true }
    - { id: lag-n3, at: 0s, for: 666.667ms, kind: clog, from: n3, to: n1, mayMiss: true }
