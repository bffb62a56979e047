title: The cache restarts under load
protocol: cache
topology: { servers: 3, clients: 20 }
config: { ttl: 2s }
duration: 6s
workload: { mix: { get: 95, set: 5 }, keys: 50, rate: 200 }
faults:
  - { at: 3s, kind: restart, target: cache }
  - { at: 4s, kind: slow, target: db, for: 1s }
require: { metrics: { availability: { atLeast: 90% } } }
