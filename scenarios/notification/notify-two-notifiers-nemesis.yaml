# yaml-language-server: $schema=../scenario.schema.json
name: notify-two-notifiers-nemesis
title: Two notifiers with a shared database and two receivers, under random faults
claim: >
  A due row is claimed by compare-and-set, with a lease on the database's clock. No attempt is made
  twice, no result overwrites a newer one, and a crashed notifier's row becomes due again when its
  lease expires.
protocol: notification
tags: [campaign]
topology: { servers: [a, db, n1, n2, b1, b2], clients: 3 }
config: { storage: shared, notifiers: 2, receivers: 2, claimLease: 400ms }
network: { latency: [1ms, 10ms], loss: 3%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 40s
workload: { mix: { change: 2, transfer: 1, order: 1, read: 1 }, keys: 3, think: [10ms, 100ms] }
faults: default
