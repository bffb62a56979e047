# yaml-language-server: $schema=../scenario.schema.json
name: log-matching
title: 'Log Matching: logs with the same index and term are identical up to that entry'
claim: >
  A leader creates at most one entry per index in its term and never overwrites it, and a follower
  appends entries only after a matching previous entry. The logs therefore match, including their
  uncommitted tails, under all default faults.
source: 'Raft §5.3'
tags: [log-matching]
protocol: raft
topology: { servers: 5, clients: 4 }
config: { reads: readIndex, entriesPerAppend: 3, inflightEntries: 6 }
network: { latency: [1ms, 15ms], loss: 3%, reorder: 10%, reorderBy: 30ms }
duration: 3s
workload: { mix: { write: 3, read: 1 }, keys: 2, think: [1ms, 5ms] }
faults: default
properties: { log-matching: holds }
