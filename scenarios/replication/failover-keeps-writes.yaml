# yaml-language-server: $schema=../scenario.schema.json
name: failover-keeps-writes
title: Failover with majority writes loses no data
claim: >
  A write is acknowledged once two of three replicas have it, and only a replica that has it can
  take over. The primary crash of failover-loses-writes then causes a short outage but loses no
  write.
source: 'mongodb.com/docs: Write Concern majority; Raft §5.4'
protocol: replication
topology: { servers: [primary, replica, other], clients: 2 }
config: { system: mongodb-majority, fenced: true }
network: { latency: 2ms }
disk: { sync: 1ms }
duration: 4s
liveness: 10s
script:
  - { id: old, at: 500ms, client: c1, do: write, key: x, value: old }
  - { id: new, at: 1003ms, client: c1, do: write, key: x, value: new }
  - { id: after, at: 3800ms, client: c2, do: read, key: x }
faults:
  - { id: dies, when: { operation: new, is: completed }, kind: kill, target: primary, for: 1s }
require:
  outcomes: { new: ok, after: { ok: new } }
  metrics: { lost-writes: { atMost: 0 }, failovers: { atLeast: 1 } }
properties: { acknowledged-kept: holds, linearizable: holds }
