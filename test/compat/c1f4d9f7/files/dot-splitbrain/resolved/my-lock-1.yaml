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
nemesis: { profile: default, weights: { long-isolate-client: 1, long-pause-client: 1, kill-leader: 6, power-loss-majority: 1, kill-at-write: 2, crash-loop: 3, pause-leader: 1, pause-one: 4, slow-disk: 3, stalled-disk: 2, failed-sync: 3, reset-connections: 4, drop-clients: 8, delay-clients: 6, clog-client: 6, kill-client: 4, late-copy-clients: 5, long-kill-client: 1 }, gap: [ 500ms, 2s ], for: [ 666.7ms, 2.6667s ], aimed: 100% }
