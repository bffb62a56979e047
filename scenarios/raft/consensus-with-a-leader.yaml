# yaml-language-server: $schema=../scenario.schema.json
name: consensus-with-a-leader
title: 'Consensus with a leader: when it dies, everybody waits for the next one'
claim: >
  The same clients, servers and failure as in consensus-without-a-leader, under Raft. A change costs the leader one round trip
  instead of two; but until the others have elected a new one, nobody is served.
source: 'Ongaro & Ousterhout 2014, Raft §5.2'
protocol: raft
topology: { servers: [n1, n2, n3], clients: [c1, c2, c3] }
network: { latency: 2ms }
disk: { sync: 1ms }
duration: 6s
workload: { mix: { add: 2, read: 1 }, keys: 5, think: [20ms, 60ms] }
faults:
  - { id: dies, at: 2s, kind: kill, target: leader, for: 2s }
require: { metrics: { outage-max: { atLeast: 150ms } } }
properties: { linearizable: holds }
