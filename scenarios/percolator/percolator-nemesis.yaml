# yaml-language-server: $schema=../scenario.schema.json
name: percolator-nemesis
title: Percolator transactions under random faults
claim: >
  The primary row decides each transaction. Despite crashes, delays and partitions, every
  transaction commits on all rows or none, and every snapshot read balances.
source: 'Peng & Dabek 2010, Large-scale Incremental Processing Using Distributed Transactions and Notifications'
protocol: percolator
topology: { servers: [tso, s1, s2, s3], clients: 3 }
network: { latency: [1ms, 10ms], loss: 2%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 20s
workload: { mix: { transfer: 5, order: 2, audit: 2, read: 1 }, keys: 4, think: [1ms, 20ms] }
faults:
  profile: default
  scheduled:
    - { id: dies, at: 1s, kind: kill, target: c1, for: 300ms, mayMiss: true }
    - { id: sleeps, at: 2s, kind: pause, target: c2, for: 1500ms, mayMiss: true }
    - {
        id: late,
        at: 100ms,
        for: 3s,
        kind: messages,
        from: clients,
        to: servers,
        duplicate: 10%,
        delay: [0ms, 60ms],
        mayMiss: true,
      }
