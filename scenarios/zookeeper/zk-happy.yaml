# yaml-language-server: $schema=../scenario.schema.json
name: zk-happy
title: Four clients share ZooKeeper locks without faults
claim: >
  With a healthy ensemble, the lock is exclusive by grant, belief and effect, and is granted in FIFO
  order.
source: 'ZooKeeper recipes, Locks'
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 4 }
network: { latency: [1ms, 2ms], fifo: true }
duration: 6s
workload: { mix: { increment: 3, read: 1 }, keys: 2, think: [5ms, 50ms], from: 2s }
