name: redlock
title: The standard suite for RedLock
claim: |
  RedLock protects a counter under random faults, while leases expire and holders are paused, cut off and killed. Each seed chooses its own settings, topology, links and load.
seed: "3"
protocol: redlock
topology: { servers: 4, clients: 2 }
config: { ttl: 1s, retryDelay: 100ms, retryJitter: 50ms, fence: quorum-max-writeback, aof: always, serverClock: monotonic, driftPpm: 250000, hold: [ 5ms, 1200ms ], judgeBelief: false, check: none, nodeTimeout: 120ms, contact: sequential }
network: { latency: { exponential: { mean: 8ms } }, loss: 0%, duplicate: 0%, reorder: 5% }
disk: { sync: 2ms, unsynced: none }
ties: shuffled
duration: 5s
liveness: 26s
workload: { mix: { increment: 0, read: 1 }, keys: 3, think: [ 1ms, 5ms ] }
faults: []
nemesis: { profile: default, weights: { kill-minority: 6, power-loss-majority: 7, pause-leader: 8, stalled-disk: 1, clock-drift: 5, clock-step: 4, late-copy-clients: 7, long-kill-client: 5 }, gap: [ 400ms, 1600ms ], for: [ 60ms, 240ms ] }
properties: { linearizable: holds, sequential: holds, causal: holds }
