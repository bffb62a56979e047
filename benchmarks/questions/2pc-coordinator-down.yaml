protocol: commit
duration: 10s
workload: default
faults:
  - { at: 2s, kind: kill, target: coordinator, for: 5s }
