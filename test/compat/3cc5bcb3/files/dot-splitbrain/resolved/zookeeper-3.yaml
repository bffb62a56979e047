name: zookeeper
title: The standard suite for ZooKeeper locks
claim: |
  A ZooKeeper lock protects a counter under random faults, while sessions expire and holders are paused, cut off and killed. Each seed chooses its own settings, topology, links and load.
seed: "3"
protocol: zookeeper
topology: { servers: 4, clients: 2 }
config: { tick: 200ms, sessionTimeout: 1500ms, fence: czxid, hold: [ 5ms, 3s ], judgeBelief: false, onSuspended: keep, electionTimeout: [ 200ms, 400ms ], heartbeat: 60ms, snapshotEvery: 10, cleanParent: true }
network: { latency: { exponential: { mean: 8ms } }, loss: 0%, duplicate: 0%, reorder: 5% }
disk: { sync: 2ms, unsynced: none }
ties: shuffled
duration: 6s
liveness: 31s
workload: { mix: { increment: 0, read: 1 }, keys: 3, think: [ 1ms, 5ms ] }
faults: []
nemesis: { profile: default, weights: { halves: 6, ring: 7, one-way: 8, delay: 1, duplicate: 5, reorder: 4, kill-one: 8, kill-minority: 2, power-loss-majority: 6, pause-leader: 2, pause-one: 2, slow-disk: 7, clock-step: 4, long-isolate-client: 7, late-clients: 5 }, gap: [ 400ms, 1600ms ], for: [ 600ms, 2400ms ] }
properties: { linearizable: holds, sequential: holds, causal: holds }
