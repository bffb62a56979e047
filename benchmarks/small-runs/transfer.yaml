title: One transaction of two-phase commit
protocol: commit
config: { presume: commit, termination: cooperative }
topology: { servers: 3, clients: 1 }
duration: 2s
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
script: [{ at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 7 } }]
