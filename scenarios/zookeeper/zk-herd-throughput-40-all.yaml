# yaml-language-server: $schema=../scenario.schema.json
name: zk-herd-throughput-40-all
title: Herd effect with 40 contenders that watch the whole queue
claim: >
  The number of events per release grows with the queue, for a total of at least 40 x 39 / 2.
source: 'ZooKeeper recipes, Locks'
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 40 }
config: { hold: 10ms, watch: all }
network: { latency: [1ms, 2ms], fifo: true }
duration: 12s
liveness: 12s
workload: { mix: { increment: 1 }, keys: 1, operations: 1, from: 2s, think: [0ms, 1ms] }
require: { events: [{ message: WatchEvent, on: sent, atLeast: 780 }] }
properties: { watch-chain: violated, no-herd: violated }
