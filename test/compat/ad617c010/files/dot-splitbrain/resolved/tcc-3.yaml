name: tcc
title: The standard suite for TCC
claim: |
  Every transaction is confirmed or cancelled at all services under random faults, late messages and clean-ups. Each seed chooses its own settings, topology, links and load.
seed: "3"
protocol: tcc
topology: { servers: 3, clients: 2 }
config: { fenceRetention: 1800ms, messageLifetime: 1500ms, tryTimeout: 40ms, statementErrorPercent: 10, attemptTimeout: 150ms, operationTimeout: 1s }
network: { latency: { exponential: { mean: 8ms } }, loss: 0%, duplicate: 0%, reorder: 5% }
disk: { sync: 2ms, unsynced: subset, torn: 50% }
ties: shuffled
duration: 6s
liveness: { extend: true, within: 13s }
workload: { mix: { transfer: 0, order: 1, audit: 4, read: 2 }, keys: 4, think: [ 1ms, 600ms ] }
faults: { profile: default, weights: { isolate-one: 1, crash-loop: 7, late: 6, late-copy: 5, late-reply: 1, long-kill-leader: 3, long-isolate-client: 3, late-copy-clients: 8, long-kill-client: 8, long-pause-client: 6 }, gap: [ 40ms, 160ms ], for: [ 100ms, 400ms ], aimed: 100% }
