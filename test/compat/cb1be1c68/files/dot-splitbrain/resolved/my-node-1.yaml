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
nemesis: { profile: default, weights: { isolate-one: 1, isolate-leader: 6, ring: 1, flapping: 2 }, gap: [ 80ms, 320ms ], for: [ 150ms, 600ms ], aimed: 100% }
