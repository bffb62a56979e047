name: raft
title: The standard suite for Raft
claim: |
  Raft stays safe and recovers under random faults and late messages. Each seed chooses its own settings, topology, links and load.
seed: "3"
protocol: raft
topology: { servers: 3, clients: 2 }
config: { reads: log, stickyLeader: true, snapshotEvery: 25, snapshotChunk: 4, reconfigureEvery: 250ms, membershipChange: joint }
network: { latency: { exponential: { mean: 8ms } }, loss: 0%, duplicate: 0%, reorder: 5% }
disk: { sync: 2ms, unsynced: none }
ties: shuffled
duration: 4s
liveness: 5s
workload: { mix: { read: 0, write: 1, cas: 4, append: 2, delete: 4 }, keys: 1, think: [ 1ms, 30ms ] }
faults: []
nemesis: { profile: default, weights: { halves: 6, one-way: 7, flapping: 8, duplicate: 1, reorder: 5, clog: 4, kill-minority: 8, power-loss-one: 2, pause-leader: 6, pause-one: 2, slow-disk: 2, stalled-disk: 7, long-isolate-client: 7, late-clients: 5 }, gap: [ 60ms, 240ms ], for: [ 200ms, 800ms ] }
properties: { linearizable: holds, sequential: holds, causal: holds }
