title: The consumer crashes, and messages are redelivered
protocol: mq
topology: { servers: [producer, broker, consumer], clients: 2 }
network: { duplicate: 5% }
duration: 5s
workload: { mix: { publish: 2, consume: 1 } }
faults:
  - { at: 1s, kind: crash, target: consumer, for: 1s }
  - { at: 3s, kind: drop, rate: 30%, for: 1s }
properties: { exactly-once: holds }
