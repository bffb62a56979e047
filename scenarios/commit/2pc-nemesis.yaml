# yaml-language-server: $schema=../scenario.schema.json
name: 2pc-nemesis
title: Two-phase commit (2PC) with presumed abort under random faults
claim: >
  Two-phase commit with presumed abort keeps every transfer atomic and every audit consistent
  through crashes, power losses, partitions, lost and duplicated messages, and slow disks. It does
  not stay available: prepared rows remain locked while the coordinator is down.
source: 'Gray 1978; Mohan, Lindsay & Obermarck 1986'
protocol: commit
topology: { servers: 4, clients: 3 }
network: { latency: [1ms, 10ms], loss: 1%, duplicate: 1% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 20s
workload: { mix: { transfer: 5, order: 2, audit: 1, read: 1 }, keys: 4, think: [1ms, 20ms] }
faults: default
