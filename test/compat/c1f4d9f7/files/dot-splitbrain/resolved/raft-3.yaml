name: raft
title: The standard suite for Raft
claim: |
  Raft stays safe and recovers under random faults and late messages. Each seed chooses its own settings, topology, links and load.
seed: "3"
protocol: raft
topology: { servers: 3, clients: 2 }
config: { reads: log, stickyLeader: true, snapshotEvery: 25, snapshotChunk: 4, entriesPerAppend: 1, batch: 5ms, syncsInFlight: 4, electionTimeout: [ 150ms, 200ms ], heartbeat: 30ms }
network: { latency: { exponential: { mean: 8ms } }, loss: 0%, duplicate: 0%, reorder: 5% }
disk: { sync: 2ms, unsynced: subset, torn: 50% }
ties: shuffled
duration: 4s
liveness: { extend: true, within: 6s }
runToEnd: false
workload: { mix: { read: 0, write: 1, cas: 4, append: 2, delete: 4 }, keys: 1, think: [ 1ms, 30ms ] }
nemesis: { profile: default, weights: { isolate-one: 1, crash-loop: 7, late: 1, late-copy: 3, long-kill-leader: 3, late-clients: 8, late-copy-clients: 8, long-kill-client: 6, long-pause-client: 2 }, gap: [ 150ms, 600ms ], for: [ 200ms, 800ms ], aimed: 100% }
properties: { linearizable: holds, sequential: holds }
