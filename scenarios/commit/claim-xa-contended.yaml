# yaml-language-server: $schema=../scenario.schema.json
name: claim-xa-contended
title: 'Is XA too slow for many clients at once? Two accounts, six clients'
claim: >
  On few rows it is: a row stays locked through work, prepare and decision, two rounds of messages and two disks, here
  more than 20 ms without any fault. On two accounts that is the limit of the throughput; with as many accounts as in
  claim-xa-uncontended it is not.
protocol: commit
topology: { servers: 4, clients: 6 }
config: { balance: 10000, recoveryPeriod: 0s }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 5s
workload: { mix: { transfer: 1 }, keys: 2, think: [1ms, 5ms] }
require:
  metrics: { lock-time-mean: { atLeast: 18ms, atMost: 30ms }, committed: { atMost: 300 } }
