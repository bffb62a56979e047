name: Raft split brain
description: The leader ends up in the minority.
protocol: Raft
topology: { nodes: 5, clients: 2 }
network: { latency: 5ms, drop: 2% }
duration: 4s
workload: { mix: { get: 2, put: 1 }, keys: 2 }
faults:
  - at: 1s
    type: partition
    groups: [[leader], rest]
    for: 1s
  - at: 2500ms
    kind: partition
    groups: [majority, minority]
    for: 500ms
properties: { linearizability: holds }
