# yaml-language-server: $schema=../scenario.schema.json
name: read-replicas
title: Read/write splitting with 2 replicas serves about 170 reads per second
claim: >
  The load of primary-only. The primary takes only the writes, and all of them succeed. Each replica
  applies every write and has capacity left for 85 reads per second. Replication is asynchronous, so
  some reads are stale.
source: load of a replica = writes + reads / replicas
baseline: primary-only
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
topology: { servers: [shop, db, replica1, replica2], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} } }
    db: { replicas: [replica1, replica2] }
network: { latency: 1ms }
capacity: { service: 10ms, queue: 20, nodes: { shop: none } }
duration: 5s
liveness: 5s
workload: { mix: { read: 19, write: 1 }, keys: 5, arrivals: { perSecond: 300, spacing: even } }
require:
  metrics:
    throughput: { atLeast: 175, atMost: 200 }
    read-throughput: { atLeast: 160, atMost: 182 }
    write-throughput: { atLeast: 8, atMost: 22 }
    availability: { atLeast: 55, atMost: 70 }
    db-utilization: { atLeast: 8, atMost: 22 }
    stale-reads: { atLeast: 1 }
properties: { linearizable: may-fail }
