protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store] }
config: { ttl: 1s, aof: always }
duration: 12s
workload: default
faults:
  - { id: one, at: 2s, kind: kill, target: r1, for: 2s }
  - { id: three, at: 6s, kind: kill, target: [r1, r2, r3], for: 3s }
