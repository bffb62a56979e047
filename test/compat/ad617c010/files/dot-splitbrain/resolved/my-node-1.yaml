name: my-node
title: my-node
seed: "1"
protocol: my-node
protocolFile: templates/adapters/maelstrom/simulation.mjs
topology: { servers: [ n0, n1, n2, n3, n4 ], clients: 5 }
config: {}
network: { loss: 0%, duplicate: 0%, latency: [ 500us, 2ms ], reorder: 5% }
disk: { sync: 500us, unsynced: none, torn: 0% }
ties: fifo
duration: 4.5s
liveness: 26s
workload: { minSuccesses: 10, keys: 1, keyNames: [ k0 ], mix: { broadcast: 1, read: 1 }, think: [ 1ms, 300ms ] }
faults: { profile: default, weights: { isolate-one: 1, isolate-leader: 6, ring: 1, one-way: 2, drop: 3, delay: 1, clog: 4, pause-leader: 3, pause-one: 2 }, gap: [ 40ms, 160ms ], for: [ 100ms, 400ms ], aimed: 100% }
