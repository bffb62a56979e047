# yaml-language-server: $schema=../scenario.schema.json
name: write-heavy-with-replicas
title: 'Replicas do not scale writes: the primary still accepts 100 per second'
claim: >
  The load of write-heavy-primary-only. Every write goes to the primary and then to each replica, so
  all three servers are fully used and nothing is gained. Writes need sharded-database.
source: load of a replica = writes + reads / replicas
baseline: write-heavy-primary-only
tags: [high-concurrency, read-write-splitting, read-replica, primary-replica, throughput]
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
workload: { mix: { write: 1 }, keys: 20, arrivals: { perSecond: 200, spacing: even } }
require:
  metrics:
    write-throughput: { atLeast: 95, atMost: 100 }
    replication-lag-max: { atLeast: 10ms }
    replica1-utilization: { atLeast: 95 }
    replica2-utilization: { atLeast: 95 }
properties: { linearizable: may-fail }
