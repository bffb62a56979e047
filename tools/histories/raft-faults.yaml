name: raft-faults
title: Five clients of a Raft cluster under every kind of fault
protocol: raft
topology: { servers: 3, clients: 5 }
config: { reads: readIndex }
network: { latency: [1ms, 10ms], loss: 2% }
duration: 2s
faults: default
workload: { mix: { read: 4, write: 4, cas: 2 }, keys: 1, operations: 15, think: [1ms, 100ms] }
