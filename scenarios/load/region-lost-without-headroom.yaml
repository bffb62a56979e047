# yaml-language-server: $schema=../scenario.schema.json
name: region-lost-without-headroom
title: 'One of three regions is lost, and the others go down with it'
claim: >
  Each region has 90 requests a second of the 100 that it can answer. With two left each gets 135.
source: 'busy before a loss <= (regions - 1) / regions'
protocol: tiers
topology: { servers: [front, europe, america, asia, db], clients: 1 }
config:
  tiers:
    front: { asks: { region: { timeout: 500ms, ejection: nginx } } }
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
require: { metrics: { availability: { atMost: 85 } } }
