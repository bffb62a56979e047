# yaml-language-server: $schema=../scenario.schema.json
name: majority-down
title: 'Majority failure: with three of five servers down, nothing is acknowledged or lost'
claim: >
  Without a majority nothing is committed, and operations fail or end with an unknown outcome. When
  the majority returns, every earlier acknowledged write is still present.
source: 'Raft §5.4'
protocol: raft
topology: { servers: 5, clients: 3 }
config: { reads: readIndex, operationTimeout: 400ms }
network: { latency: [1ms, 10ms] }
duration: 4s
workload: { mix: { read: 1, write: 1 }, keys: 2 }
faults:
  - { id: down, at: 1s, kind: kill, target: majority, for: 2s }
