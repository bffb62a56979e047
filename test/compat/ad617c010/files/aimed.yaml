name: aimed
protocol: raft
topology: { servers: 3, clients: 2 }
duration: 2s
workload: { mix: { read: 1, write: 1 }, keys: 2 }
faults: { profile: default, aimed: 100% }
