# yaml-language-server: $schema=../scenario.schema.json
name: region-lost-with-headroom
title: 'One of three regions is lost, and the others have room for its users'
claim: >
  Each region can answer 100 requests a second and has 57. Two regions can do what three did as long as they were at most
  two thirds busy.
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
workload: { mix: { read: 1 }, keys: 10, arrivals: { perSecond: 170 } }
faults: [{ id: lost, at: 10s, kind: kill, target: asia }]
require: { metrics: { availability: { atLeast: 95 } } }
