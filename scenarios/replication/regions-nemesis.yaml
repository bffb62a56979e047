# yaml-language-server: $schema=../scenario.schema.json
name: regions-nemesis
title: Multi-region CRDT counters under random faults
claim: >
  After partitions, crashes and slowdowns are healed, every region has the sum of all increments.
source: 'Shapiro et al. 2011, Conflict-free replicated data types'
tags: [campaign]
protocol: replication
topology: { servers: 3, clients: 4 }
config: { writes: regions, merge: counters }
duration: 5s
workload: { mix: { read: 2, add: 3 }, keys: 2, think: [1ms, 20ms] }
faults: default
properties: { linearizable: may-fail }
