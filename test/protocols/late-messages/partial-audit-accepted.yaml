name: partial-audit
protocol: commit
topology: { servers: [tm, rm1, rm2], clients: [c1] }
config: { lastResource: true, presume: commit }
network: { latency: 1ms }
ties: fifo
duration: 3s
script:
  - { id: look, at: 200ms, client: c1, do: audit, key: x, value: [x, y] }
faults:
  - { id: lost, at: 0s, kind: message, from: tm, to: c1, type: BeginReply, nth: 1, arrives: [] }
  - { id: restart, at: 290ms, kind: kill, target: tm, for: 5ms }
