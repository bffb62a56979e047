title: The cache goes down
protocol: cache
topology: { servers: [app, cache, db], clients: 10 }
duration: 5s
workload: { mix: { read: 9, write: 1 }, keys: 100 }
faults:
  - { at: 2s, kind: crash, target: cache, for: 1s }
