# yaml-language-server: $schema=../scenario.schema.json
name: summary-constraints
title: All Raft safety properties under random faults
claim: >
  Each server votes once per term, and only for a candidate whose log is at least as up to date. A
  committed entry is never rolled back. A leader has every committed entry and only appends.
  Matching entries have identical prefixes. Entries from earlier terms are not committed by counting
  replicas.
source: 'Raft §5.2 to §5.4'
tags: [safety, raft-properties]
protocol: raft
topology: { servers: 5, clients: 4 }
config: { reads: readIndex }
network: { latency: [1ms, 10ms], loss: 1% }
duration: 3s
liveness: 10s
workload: { mix: { read: 2, write: 4 }, keys: 2 }
faults: default
properties:
  election-safety: holds
  one-vote-a-term: holds
  leader-completeness: holds
  committed-never-removed: holds
  leader-append-only: holds
  log-matching: holds
  own-term-commit: holds
  state-machine-safety: holds
  linearizable: holds
