name: zookeeper
title: The standard suite for ZooKeeper locks
claim: |
  A ZooKeeper lock protects a counter under random faults, while sessions expire and holders are paused, cut off and killed. Each seed chooses its own settings, topology, links and load.
seed: "3"
protocol: zookeeper
topology: { servers: 4, clients: 2 }
config: { tick: 200ms, sessionTimeout: 600ms, fence: czxid, onSuspended: assume-lost, checkBelief: false, check: none, hold: [ 5ms, 1s ], electionTimeout: [ 200ms, 400ms ], heartbeat: 60ms, syncLimit: 1, snapshotEvery: 10, cleanParent: true, retryWhenGone: false }
network: { latency: { exponential: { mean: 8ms } }, loss: 0%, duplicate: 0%, reorder: 5% }
disk: { sync: 2ms, unsynced: subset, torn: 50% }
ties: shuffled
duration: 6s
liveness: { extend: true, within: 19s }
workload: { mix: { increment: 0, read: 1 }, keys: 3, think: [ 1ms, 5ms ] }
faults: { profile: default, weights: { isolate-one: 1, crash-loop: 4, late: 3, late-reply: 8, long-kill-leader: 8, long-isolate-client: 6, late-clients: 2, long-pause-client: 3 }, gap: [ 40ms, 160ms ], for: [ 100ms, 400ms ], aimed: 100% }
properties: { linearizable: holds, sequential: holds }
