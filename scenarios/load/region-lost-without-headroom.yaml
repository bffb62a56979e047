# yaml-language-server: $schema=../scenario.schema.json
name: region-lost-without-headroom
title: Region failover overloads the remaining regions
claim: >
  Each of three regions receives 90 requests per second and can serve 100. After one fails, the
  other two receive 135 each.
source: utilization before a failure <= (regions - 1) / regions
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
workload: { mix: { read: 1 }, keys: 10, arrivals: { perSecond: 270 } }
faults: [{ id: lost, at: 10s, kind: kill, target: asia }]
require:
  metrics:
    availability: { atMost: 88 }
    europe-utilization: { atLeast: 90 }
    america-utilization: { atLeast: 90 }
