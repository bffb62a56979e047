# yaml-language-server: $schema=../scenario.schema.json
name: tcc-nemesis
title: TCC (Try-Confirm-Cancel) under random faults
claim: >
  Despite crashes and lost, duplicated or delayed messages, every transaction ends with one outcome,
  no reservation remains, and money is conserved. The fence table handles duplicates and empty
  rollbacks, and rejects a late Try.
source: 'Pardon & Pautasso 2014; Seata tcc_fence_log'
protocol: tcc
topology: { servers: 4, clients: 3 }
network: { latency: [1ms, 10ms], loss: 2%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 20s
workload: { mix: { transfer: 5, order: 2, audit: 1, read: 1 }, keys: 4, think: [1ms, 20ms] }
faults: default
