name: own-raft
title: own-raft
seed: "1"
protocol: own-raft
protocolFile: examples/own-raft/raft.sim.mjs
topology: { servers: 3, clients: 6 }
config: {}
network: { latency: [ 500us, 2ms ], loss: 5%, duplicate: 10%, reorder: 5% }
disk: { sync: 500us, unsynced: none, torn: 0% }
ties: fifo
duration: 4.5s
liveness: { extend: true, heal: quorum-core, within: 12s }
workload: { minSuccesses: 10, keys: 2, mix: { read: 2, write: 5, cas: 3, append: 0, delete: 3 }, think: [ 4ms, 20ms ] }
nemesis: { profile: default, weights: { isolate-one: 1, isolate-leader: 6, one-way: 1, flapping: 2, delay: 3, duplicate: 1, reorder: 4, clog: 3, kill-leader: 2, kill-one: 3, kill-minority: 4, kill-at-write: 8, power-loss-at-write: 6, pause-one: 6, slow-disk: 4, clock-jump: 5, clock-jump-all: 1, isolate-client: 1, drop-clients: 5, delay-clients: 3, reorder-clients: 1, kill-client: 6, clock-drift-client: 7, long-kill-leader: 4, late-clients: 4, long-pause-client: 5 }, gap: [ 80ms, 320ms ], for: [ 150ms, 600ms ], aimed: 100% }
