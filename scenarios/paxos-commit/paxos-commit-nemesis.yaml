# yaml-language-server: $schema=../scenario.schema.json
name: paxos-commit-nemesis
title: Paxos Commit with three acceptors under random faults
claim: >
  Paxos Commit with F = 1 has the guarantees of two-phase commit and also tolerates the loss of any
  one member of the commit group: another member learns or decides the outcome.
source: 'Gray & Lamport 2006, Consensus on Transaction Commit'
protocol: paxos-commit
topology: { servers: [tm1, tm2, tm3, rm1, rm2, rm3], clients: 3 }
config: { faults: 1 }
network: { latency: [1ms, 10ms], loss: 1%, duplicate: 1% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 20s
workload: { mix: { transfer: 5, order: 2, audit: 1, read: 1 }, keys: 4, think: [1ms, 20ms] }
faults: default
