# yaml-language-server: $schema=../scenario.schema.json
name: mq-producer-restarts
title: A producer crashes after its commit and responds to the check-back after restarting
claim: >
  A loses power right after its commit. The transaction is durable, so the restarted A responds to
  the check with commit.
source: 'RocketMQ transactional messages'
protocol: messaging
topology: { servers: [a, mq, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 40s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - { id: crash, when: { mark: committed }, kind: power-loss, target: a, for: 1s }
