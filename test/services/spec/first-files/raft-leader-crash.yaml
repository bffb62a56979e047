protocol: raft
nodes: 5
clients: 3
duration: 5s
workload: { mix: { read: 1, write: 1 } }
faults:
  - { at: 1s, kind: crash, target: leader, duration: 2s }
properties: { linearizable: holds }
