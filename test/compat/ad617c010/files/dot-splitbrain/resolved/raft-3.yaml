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
workload: { mix: { read: 0, write: 1, cas: 4, append: 2, delete: 4 }, keys: 1, think: [ 1ms, 30ms ] }
faults: { profile: default, weights: { isolate-one: 1, crash-loop: 7, late: 3, late-copy: 3, long-kill-leader: 8, long-isolate-client: 8, late-clients: 6, late-copy-clients: 2 }, gap: [ 40ms, 160ms ], for: [ 100ms, 400ms ], aimed: 100% }
properties: { linearizable: holds, sequential: holds }
