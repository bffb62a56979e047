# yaml-language-server: $schema=../scenario.schema.json
name: at-nemesis
title: Seata AT mode (undo logs and global locks) under random faults
claim: >
  Each statement commits locally, with before and after images of its rows. Global locks keep other
  transactions from writing those rows until the transaction ends, so the images can be restored in
  reverse order.
source: 'Seata, AT mode'
protocol: saga
topology: { servers: 4, clients: 3 }
config: { undo: image, fee: 1 }
network: { latency: [1ms, 10ms], loss: 1%, duplicate: 1% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 20s
workload: { mix: { transfer: 5, order: 2, audit: 1, read: 1 }, keys: 4, think: [1ms, 20ms] }
faults: default
