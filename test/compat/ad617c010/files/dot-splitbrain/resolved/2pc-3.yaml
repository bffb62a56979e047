name: 2pc
title: The standard suite for two-phase commit (2PC)
claim: |
  Transactions stay atomic and isolated under random faults and late messages, and every branch in doubt is resolved. Each seed chooses its own settings, topology, links and load.
seed: "3"
protocol: commit
topology: { servers: 3, clients: 2 }
config: { presume: nothing, readOnlyVote: false, lastResource: true, termination: cooperative, attemptTimeout: 150ms, operationTimeout: 1s, decisionRetry: 30ms, decisionRetryMax: 200ms, inquiryTimeout: 50ms }
network: { latency: { exponential: { mean: 8ms } }, loss: 0%, duplicate: 0%, reorder: 5% }
disk: { sync: 2ms, unsynced: subset, torn: 50% }
ties: shuffled
duration: 4s
liveness: { extend: true, within: 12s }
workload: { mix: { transfer: 0, order: 1, audit: 4, read: 2 }, keys: 4, think: [ 1ms, 600ms ] }
faults: { profile: default, weights: { isolate-one: 1, crash-loop: 7, late: 3, late-copy: 3, long-kill-leader: 8, long-isolate-client: 8, late-clients: 6, late-copy-clients: 2 }, gap: [ 40ms, 160ms ], for: [ 100ms, 400ms ], aimed: 100% }
properties: { linearizable: holds, sequential: holds }
