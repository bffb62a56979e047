# yaml-language-server: $schema=../scenario.schema.json
name: commit-before-apply
title: Entries are committed before they are applied
claim: >
  Each server appends an entry, then commits it, then applies it, so the applied index never exceeds
  the commit index. A planted bug that applies on append is caught immediately
  (apply-before-commit).
source: 'Raft §5.3'
protocol: raft
topology: { servers: 5, clients: 3 }
config: { reads: readIndex }
network: { latency: [1ms, 10ms], loss: 2% }
duration: 2s
workload: { mix: { write: 2, read: 1 }, keys: 2 }
nemesis: default
properties: { state-ordering: holds, apply-in-order: holds, commit-monotonic: holds }
