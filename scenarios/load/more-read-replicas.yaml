# yaml-language-server: $schema=../scenario.schema.json
name: more-read-replicas
title: With 4 read replicas, the database serves about 280 reads per second
claim: >
  The load of read-replicas. Two more replicas double the capacity for reads, which now exceeds the
  demand. Their queues are short, so they also lag less.
source: load of a replica = writes + reads / replicas
baseline: read-replicas
tags:
  [
    high-concurrency,
    read-write-splitting,
    read-replica,
    primary-replica,
    throughput,
    replication-lag,
  ]
protocol: tiers
topology: { servers: [shop, db, replica1, replica2, replica3, replica4], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} } }
    db: { replicas: [replica1, replica2, replica3, replica4] }
network: { latency: 1ms }
capacity: { service: 10ms, queue: 20, nodes: { shop: none } }
duration: 5s
liveness: 5s
workload: { mix: { read: 19, write: 1 }, keys: 5, arrivals: { perSecond: 300, spacing: even } }
require:
  metrics:
    throughput: { atLeast: 295, atMost: 300 }
    read-throughput: { atLeast: 275, atMost: 295 }
    availability: { atLeast: 98 }
    replication-lag-max: { atLeast: 10ms }
properties: { linearizable: may-fail }
