# yaml-language-server: $schema=../scenario.schema.json
name: zk-fifo-100
title: 100 contenders acquire a lock in FIFO order
claim: >
  100 clients each hold one lock for 10 ms, in the order of their znodes. Each release notifies one
  client. That makes 99 events, and about as many again for the final reads, or a few more if those
  join the first queue.
source: 'ZooKeeper recipes, Locks'
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 100 }
config: { hold: 10ms }
network: { latency: [1ms, 2ms], fifo: true }
duration: 10s
liveness: 10s
workload: { mix: { increment: 1 }, keys: 1, operations: 1, from: 2s, think: [0ms, 1ms] }
require: { events: [{ message: WatchEvent, atLeast: 99, atMost: 210 }] }
