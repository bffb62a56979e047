name: one-phase-dirty-read
protocol: commit
topology: { servers: [tm, rm], clients: [c1, c2] }
network: { latency: 5ms }
disk: { sync: 50ms, unsynced: none }
duration: 3s
script:
  - { id: pay, at: 200ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
  - { id: early, when: { message: OnePhase, on: delivered }, client: c2, do: read, key: x }
faults:
  - { id: off, when: { message: ReadReply, on: sent }, kind: power-loss, target: rm, for: 100ms }
