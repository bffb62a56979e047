# yaml-language-server: $schema=../scenario.schema.json
name: zk-everything-twice
title: Every message comes twice, and everything is done once
claim: >
  The network brings every request, every answer and every message between servers a second time, sooner or later. A
  connection takes each request once and none of an earlier connection, a leader each change of another server once and
  none of another term, as TCP has it: no second node is made, no watch is set that nobody waits for.
source: 'derived; ZooKeeper speaks over TCP'
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 4 }
config:
  { tick: 200ms, sessionTimeout: 1s, electionTimeout: 200ms, heartbeat: 40ms, hold: [1ms, 40ms] }
network: { latency: [1ms, 5ms] }
duration: 6s
liveness: 10s
workload: { mix: { increment: 3, read: 1 }, keys: 2, think: [5ms, 50ms], from: 1s }
faults:
  - { id: requests, at: 0s, kind: messages, from: clients, to: [z1, z2, z3], duplicate: 100% }
  - { id: answers, at: 0s, kind: messages, from: [z1, z2, z3], to: clients, duplicate: 100% }
  - { id: servers, at: 0s, kind: messages, from: [z1, z2, z3], to: [z1, z2, z3], duplicate: 100% }
require: { metrics: { grants: { atLeast: 60 } } }
