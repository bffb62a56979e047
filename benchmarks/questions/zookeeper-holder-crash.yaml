protocol: zookeeper
config: { sessionTimeout: 4s }
duration: 10s
workload: default
faults:
  - { at: 2s, kind: kill, target: holder }
