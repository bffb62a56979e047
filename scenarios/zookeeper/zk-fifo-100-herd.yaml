# yaml-language-server: $schema=../scenario.schema.json
name: zk-fifo-100-herd
title: Herd effect with 100 contenders that watch the whole queue
claim: >
  The clients of zk-fifo-100 all watch the list of children, so every arrival and every release
  wakes all waiters.
source: 'ZooKeeper recipes, Locks'
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 100 }
config: { hold: 10ms, watch: all }
network: { latency: [1ms, 2ms], fifo: true }
duration: 10s
liveness: 10s
workload: { mix: { increment: 1 }, keys: 1, operations: 1, from: 2s, think: [0ms, 1ms] }
require: { events: [{ message: WatchEvent, atLeast: 4950 }] }
properties: { watch-chain: violated, no-herd: violated }
