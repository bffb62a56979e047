# yaml-language-server: $schema=../scenario.schema.json
name: backup-loses-writes
title: 'Data loss: restoring a server from an old backup loses an acknowledged write'
claim: >
  a and b acknowledge x = 2 while c is partitioned. b is then restored from an earlier backup and
  forgets the entry, so b and c form a majority that never saw the write. Restarting with an empty
  disk is safe (wiped-server-keeps-out).
source: 'etcd-io/etcd#13509; Raft §5.2, Figure 2 (persistent state)'
tags: [disk-loss, backup]
protocol: raft
topology: { servers: [a, b, c], clients: 1 }
config: { reads: readIndex }
network: { latency: 5ms }
duration: 6s
properties:
  linearizable: violated
  leader-completeness: violated
  state-machine-safety: violated
  answers-follow-the-log: violated
  committed-never-removed: violated
script:
  - { id: w1, at: 500ms, client: c1, do: write, key: x, value: 1 }
  - { id: w2, at: 2s, client: c1, do: write, key: x, value: 2 }
  - { id: r, at: 4s, client: c1, do: read, key: x }
faults:
  - { id: a-leads, at: 10ms, kind: fire-timer, target: a, timer: election }
  - { id: c-away, at: 1500ms, kind: isolate, target: c, until: 3s }
  - { id: backup, at: 3s, kind: disk-restore, target: b, to: 1s, for: 100ms }
  - { id: a-away, at: 3s, kind: kill, target: a }
require:
  outcomes: { w1: ok, w2: ok, r: { ok: 1 } }
  events:
    - { mark: start, node: b, where: { restart: true }, times: 1 }
