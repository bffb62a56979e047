title: The lock holder pauses for longer than its lease
protocol: redlock
topology: { servers: 5, clients: 2 }
config: { ttl: 1s }
duration: 6s
workload: { mix: { lock: 1 } }
faults:
  - { when: { mark: acquired }, kind: freeze, target: holder, for: 3s }
properties: { mutual-exclusion: violated }
