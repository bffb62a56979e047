# yaml-language-server: $schema=../scenario.schema.json
name: zk-herd-throughput-10
title: 10 contenders that each watch their predecessor
claim: >
  There is one event for each release that has a waiter, regardless of the length of the queue.
source: 'ZooKeeper recipes, Locks'
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 10 }
config: { hold: 10ms }
network: { latency: [1ms, 2ms], fifo: true }
duration: 12s
liveness: 12s
workload: { mix: { increment: 1 }, keys: 1, operations: 1, from: 2s, think: [0ms, 1ms] }
require: { events: [{ message: WatchEvent, on: sent, atLeast: 9, atMost: 18 }] }
