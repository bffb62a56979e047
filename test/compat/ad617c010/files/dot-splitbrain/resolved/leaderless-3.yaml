name: leaderless
title: The standard suite for a leaderless store
claim: |
  Any server coordinates a request, and read and write quorums intersect. Read repair, hints and tombstones bring stale replicas up to date. Each seed chooses its own settings, topology, links and load.
seed: "3"
protocol: replication
topology: { servers: 3, clients: 2 }
config: { system: caspaxos, writes: quorum, writeCopies: 1, readCopies: all, hintsKept: 0s, antiEntropy: 200ms, deletedKept: 240h, operationTimeout: 500ms, clock: promised, attemptTimeout: 300ms }
network: { latency: { exponential: { mean: 8ms } }, loss: 0%, duplicate: 0%, reorder: 5% }
disk: { sync: 2ms, unsynced: subset, torn: 50% }
ties: shuffled
duration: 1500ms
liveness: { extend: true, within: 8s }
workload: { mix: { read: 0, write: 1, delete: 4 }, keys: 2, deletedKeys: 1, think: [ 1ms, 30ms ] }
faults: { profile: default, weights: { isolate-one: 1, crash-loop: 7, late: 3, late-copy: 3, long-kill-leader: 8, long-isolate-client: 8, late-clients: 6, late-copy-clients: 2 }, gap: [ 40ms, 160ms ], for: [ 100ms, 400ms ], aimed: 100% }
