name: my-lock
title: my-lock
seed: "1"
protocol: my-lock
protocolFile: templates/adapters/lock/simulation.mjs
topology: { servers: [ cache ], clients: 6 }
config: {}
network: { latency: [ 500us, 2ms ], loss: 5%, duplicate: 10%, reorder: 5% }
disk: { sync: 500us, unsynced: subset, torn: 0% }
ties: fifo
duration: 15s
liveness: 82s
workload: { minSuccesses: 10, keys: 1, think: [ 1ms, 250ms ], mix: { increment: 2 } }
faults: { profile: default, weights: { long-isolate-client: 1, long-pause-client: 1, kill-leader: 6, power-loss-majority: 1, power-loss-all: 2, power-loss-at-write: 3, crash-loop: 1, pause-leader: 4, pause-one: 3, slow-disk: 2, stalled-disk: 3, failed-sync: 4, one-way-clients: 8, drop-clients: 6, reorder-clients: 6, clog-client: 4, late-clients: 5, late-copy-clients: 1 }, gap: [ 133.4ms, 533.4ms ], for: [ 333.4ms, 1.3334s ], aimed: 100% }
