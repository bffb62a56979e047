name: my-store
title: my-store
seed: "1"
protocol: my-store
protocolFile: templates/adapters/store/simulation.mjs
topology: { servers: 3, clients: 6 }
config: {}
network: { latency: [ 500us, 2ms ], loss: 5%, duplicate: 10%, reorder: 5% }
disk: { sync: 500us, unsynced: none, torn: 0% }
ties: fifo
duration: 4.5s
liveness: 15s
workload: { minSuccesses: 10, keys: 1, mix: { read: 2, write: 5, cas: 3 }, think: [ 80ms, 800ms ] }
faults: { profile: default, weights: { isolate-one: 1, isolate-leader: 6, one-way: 1, flapping: 2, delay: 3, duplicate: 1, reorder: 4, clog: 3, kill-leader: 2, kill-one: 3, kill-minority: 4, power-loss-all: 8, kill-at-write: 6, pause-leader: 6, pause-one: 4, clock-step: 5, clock-jump: 1, reset-connections: 1, one-way-clients: 5, drop-clients: 3, duplicate-clients: 1, clog-client: 6, pause-client: 7, late-copy: 4, long-kill-leader: 4, late-copy-clients: 5, long-pause-client: 5 }, gap: [ 80ms, 320ms ], for: [ 200ms, 800ms ], aimed: 100% }
