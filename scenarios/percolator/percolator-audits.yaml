# yaml-language-server: $schema=../scenario.schema.json
name: percolator-audits
title: 'As of one timestamp every audit adds up, among the transfers that tear the audits of TCC'
claim: >
  The workload of claim-tcc-not-isolated. A reader waits for locks of transactions that began before it, and sees all of a
  transaction or nothing of it.
source: 'Peng & Dabek 2010, §2.2: reads; the contrast of claim-tcc-not-isolated'
protocol: percolator
topology: { servers: 4, clients: 4 }
config: { balance: 10000 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 5s
workload: { mix: { transfer: 3, audit: 1 }, keys: 4, think: [1ms, 20ms] }
require:
  metrics: { audits: { atLeast: 8 }, torn-audits: { atMost: 0 } }
