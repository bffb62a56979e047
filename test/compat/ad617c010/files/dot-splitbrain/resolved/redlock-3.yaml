name: redlock
title: The standard suite for RedLock
claim: |
  RedLock protects a counter under random faults, while leases expire and holders are paused, cut off and killed. Each seed chooses its own settings, topology, links and load.
seed: "3"
protocol: redlock
topology: { servers: 4, clients: 2 }
config: { retryCount: -1, activeExpiry: 300ms, nodeTimeout: 120ms, restartDelay: 15s, aof: everysec }
network: { latency: { exponential: { mean: 8ms } }, loss: 0%, duplicate: 0%, reorder: 5% }
disk: { sync: 2ms, unsynced: subset, torn: 50% }
ties: shuffled
duration: 5s
liveness: 101s
workload: { mix: { increment: 0, read: 1 }, keys: 3, think: [ 1ms, 5ms ] }
faults: { profile: default, weights: { crash-loop: 4, long-isolate-client: 7, late-clients: 6, late-copy-clients: 7, long-kill-client: 3 }, gap: [ 40ms, 160ms ], for: [ 200ms, 800ms ], aimed: 100% }
properties: { linearizable: holds, sequential: holds }
