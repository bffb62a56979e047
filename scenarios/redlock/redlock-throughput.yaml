# yaml-language-server: $schema=../scenario.schema.json
name: redlock-throughput
title: RedLock on three saturated servers grants about 370 locks per second
claim: >
  24 clients request 16 locks without a pause, and each server needs 1 ms per message. A lock costs
  each Redis server two messages, plus failed attempts, and no fsync. The rate follows from that
  service time, so compare it only with zk-throughput and etcd-throughput.
tags: [throughput, distributed-lock]
protocol: redlock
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
    grants-per-second: { atLeast: 320, atMost: 420 }
    wait-median: { atLeast: 2ms, atMost: 12ms }
    utilization-max: { atLeast: 90 }
