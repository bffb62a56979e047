# yaml-language-server: $schema=../scenario.schema.json
name: etcd-throughput
title: etcd on the same three servers grants about 75 locks per second
claim: >
  The load, network, disks and server capacity of redlock-throughput. As in zk-throughput, each lock
  takes at least two quorum writes, whose messages saturate the leader.
tags: [throughput, distributed-lock]
baseline: redlock-throughput
protocol: etcd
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
    grants-per-second: { atLeast: 62, atMost: 88 }
    wait-median: { atLeast: 140ms, atMost: 270ms }
    utilization-max: { atLeast: 90 }
