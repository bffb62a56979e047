name: vacuous
title: A fault that is never injected
protocol: raft
topology: { servers: 3, clients: 1 }
network: { latency: [1ms, 8ms] }
duration: 1s
liveness: 4s
workload: { mix: { read: 1, write: 1 }, keys: 1, think: [20ms, 60ms] }
faults:
  - { id: late, when: { mark: leader, nth: 9 }, kind: isolate, target: leader, for: 100ms }
