# yaml-language-server: $schema=../scenario.schema.json
name: region-lost-with-headroom
title: Region failover succeeds with enough spare capacity
claim: >
  Each of three regions can serve 100 requests per second and receives 57. Two regions can take over
  the load of three if utilization was at most two thirds.
source: utilization before a failure <= (regions - 1) / regions
baseline: region-lost-without-headroom
tags: [failover, multi-region, capacity-planning]
protocol: tiers
topology: { servers: [front, europe, america, asia, db], clients: 1 }
config:
  tiers:
    front: { asks: { region: { timeout: 2s, ejection: nginx } } }
    region: { servers: [europe, america, asia], asks: { db: {} } }
network: { latency: 1ms }
capacity:
  nodes:
    europe: { service: 10ms, queue: 100 }
    america: { service: 10ms, queue: 100 }
    asia: { service: 10ms, queue: 100 }
duration: 30s
liveness: none
workload: { mix: { read: 1 }, keys: 10, arrivals: { perSecond: 170 } }
faults: [{ id: lost, at: 10s, kind: kill, target: asia }]
require:
  metrics:
    availability: { atLeast: 95 }
    europe-utilization: { atLeast: 70, atMost: 82 }
    america-utilization: { atLeast: 70, atMost: 82 }
