# yaml-language-server: $schema=../scenario.schema.json
name: sequential-not-linearizable
title: 'Sequential consistency without linearizability: one order, but reads may lag'
claim: >
  Clients read from lagging replicas and can see an old value long after a newer write was
  acknowledged, because real time does not matter. But a client that sees a write also sees all
  earlier ones, and no two clients see writes in different orders.
source: 'Lamport 1979, How to make a multiprocessor computer that correctly executes multiprocess programs'
protocol: replication
topology: { servers: 3, clients: 4 }
config: { reads: session, shipEvery: 100ms }
network: { latency: [1ms, 3ms] }
disk: { sync: 1ms }
duration: 3s
workload: { mix: { read: 3, write: 1 }, keys: 2, think: [5ms, 30ms] }
properties: { linearizable: violated, sequential: holds }
