protocol: etcd
topology: { servers: 5, clients: 3 }
config: { lease: 3s }
network: { latency: [1ms, 5ms], drop: 1% }
duration: 10s
workload: { mix: { lock: 1 } }
faults:
  - { at: 2s, kind: kill, target: leader, for: 2s }
  - { at: 5s, kind: partition, groups: [[holder], [servers]], for: 4s }
properties: { mutual-exclusion: holds }
