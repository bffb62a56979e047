# yaml-language-server: $schema=../scenario.schema.json
name: zk-throughput
title: ZooKeeper on the same three servers grants about 60 locks per second
claim: >
  The load, network, disks and server capacity of redlock-throughput. The create and the delete of
  each lock are quorum writes, whose messages saturate the leader. Concurrent writes share an fsync,
  so the disk matters mainly for a single contended lock (zk-hot-lock-slow-disk). The ratio depends
  on the service time per message, which is an input.
tags: [throughput, distributed-lock, quorum-write]
baseline: redlock-throughput
protocol: zookeeper
topology: { servers: [n1, n2, n3, store], clients: 24 }
config: { hold: 1ms }
network: { latency: [400us, 600us], fifo: true }
disk: { sync: 1ms }
capacity: { service: 1ms, nodes: { store: none } }
duration: 5s
liveness: none
workload: { mix: { increment: 1 }, keys: 16, think: [0ms, 1ms], from: 2s }
require:
  metrics:
    grants-per-second: { atLeast: 50, atMost: 72 }
    wait-median: { atLeast: 130ms, atMost: 270ms }
    utilization-max: { atLeast: 90 }
