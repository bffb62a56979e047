name: 2pc
title: The standard suite for two-phase commit (2PC)
claim: |
  Transactions stay atomic and isolated under random faults and late messages, and every branch in doubt is resolved. Each seed chooses its own settings, topology, links and load.
seed: "3"
protocol: commit
topology: { servers: 3, clients: 2 }
config: { presume: nothing, readOnlyVote: false, lastResource: true, attemptTimeout: 150ms, operationTimeout: 1s }
network: { latency: { exponential: { mean: 8ms } }, loss: 0%, duplicate: 0%, reorder: 5% }
disk: { sync: 2ms, unsynced: none }
ties: shuffled
duration: 4s
liveness: 12s
workload: { mix: { transfer: 0, order: 1, audit: 4, read: 2 }, keys: 4, think: [ 1ms, 600ms ] }
faults: []
nemesis: { profile: default, weights: { halves: 6, one-way: 7, flapping: 8, duplicate: 1, reorder: 5, clog: 4, kill-minority: 8, power-loss-one: 2, pause-leader: 6, pause-one: 2, slow-disk: 2, stalled-disk: 7, long-isolate-client: 7, late-clients: 5 }, gap: [ 60ms, 240ms ], for: [ 200ms, 800ms ] }
properties: { linearizable: holds, sequential: holds, causal: holds }
