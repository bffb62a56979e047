protocol: raft
topology: { servers: 5 }
duration: 10s
workload: default
faults:
  - { at: 2s, kind: isolate, target: leader, for: 5s }
