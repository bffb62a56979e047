# yaml-language-server: $schema=../scenario.schema.json
name: zk-reset-on-event
title: 'Livelock: contenders rejoin the queue on every watch event'
claim: >
  Each contender leaves and rejoins the queue on every event, which triggers an event for the next
  one. No client ever acquires the lock again.
source: 'apache/curator#430'
protocol: zookeeper
bug: reset-on-event
topology: { servers: [z1, z2, z3, store], clients: 4 }
config: { hold: [50ms, 100ms] }
network: { latency: [1ms, 2ms], fifo: true }
duration: 8s
liveness: 8s
workload: { mix: { increment: 1 }, keys: 1, think: [1ms, 5ms], from: 2s }
properties: { liveness: violated }
