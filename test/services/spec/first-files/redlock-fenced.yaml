title: Fencing tokens protect the resource from a paused holder
protocol: redlock
topology: { servers: 5, clients: 3 }
config: { ttl: 2s, fencing: true }
duration: 10s
workload: { mix: { acquire: 1, release: 1 } }
faults:
  - { when: { mark: lock-acquired }, kind: gc-pause, target: holder, for: 5s }
  - { at: 7s, kind: clock-skew, target: n1, by: 3s }
