protocol: replication
topology: { servers: 3 }
config: { writes: quorum, writeCopies: all, readCopies: 1 }
duration: 8s
workload: default
faults:
  - { at: 2s, kind: kill, target: n3, for: 3s }
