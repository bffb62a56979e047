# yaml-language-server: $schema=../scenario.schema.json
name: mq-duplicates-no-storm
title: 'Most messages arrive twice, and nothing multiplies'
claim: >
  A consumer pulls again when it has its answer. If every copy of an answer were pulled for, and every copy of a pull answered,
  messages would multiply without end (the Sorcerer's Apprentice of TFTP); pulls have numbers, and old answers count for nothing.
source: 'RFC 1123 §4.2.3.1'
protocol: messaging
topology: { servers: [a, mq, b], clients: 3 }
network: { latency: [1ms, 10ms] }
disk: { sync: 1ms, unsynced: none }
duration: 3s
liveness: 40s
workload: { mix: { transfer: 1 }, keys: 3, think: [1ms, 20ms] }
faults:
  - { id: twice, at: 500ms, for: 2s, kind: messages, duplicate: 70% }
require:
  metrics: { messages: { atMost: 5000 } }
