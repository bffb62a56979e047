# yaml-language-server: $schema=../scenario.schema.json
name: consensus-without-a-leader
title: 'Consensus without a leader: nobody waits for an election'
claim: >
  Consensus needs no leader. Clients add to counters wherever they are, each server asks the others by itself, and nothing is
  counted twice or lost. When a server dies, clients of the others notice nothing; Raft would elect a leader first. The price:
  two round trips for every change, and more where servers outbid each other.
source: 'Rystsov 2018, CASPaxos: Replicated State Machines without logs; Cassandra, lightweight transactions'
protocol: replication
topology: { servers: [n1, n2, n3], clients: [c1, c2, c3] }
config: { writes: quorum, clock: promised }
network: { latency: 2ms }
disk: { sync: 1ms }
duration: 6s
workload: { mix: { add: 2, read: 1 }, keys: 5, think: [20ms, 60ms] }
faults:
  - { id: dies, at: 2s, kind: kill, target: n1, for: 2s }
require: { metrics: { outage-max: { atMost: 100ms } } }
properties: { linearizable: holds }
