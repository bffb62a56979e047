title: The coordinator crashes after the votes
protocol: 2pc
topology: { servers: 4, clients: 1 }
duration: 3s
workload: { mix: { transaction: 1 } }
faults:
  - { when: { message: prepare }, after: 5ms, kind: crash, target: coordinator, for: 1s }
properties: { atomicity: holds }
