# yaml-language-server: $schema=../scenario.schema.json
name: figure8-e
title: 'Figure 8 (e): an old-term entry is safe once a current-term entry is on a majority'
claim: >
  This follows steps (a) to (c), but s1 also replicates the no-op of its own term to s3 before it
  crashes. Both entries are then committed, and s5 cannot win because s2 and s3 have more up-to-date
  logs. s1 replicates the old entry, but does not treat it as committed until an entry of its own
  term is.
source: 'Raft §5.4.2, Figure 8'
tags: [figure-8]
protocol: raft
topology: { servers: [s1, s2, s3, s4, s5], clients: 1 }
config:
  {
    reads: readIndex,
    electionTimeout: [20s, 30s],
    heartbeat: 40ms,
    sessions: false,
    attemptTimeout: 60ms,
    entriesPerAppend: 1,
    pipeline: false,
  }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 1s
liveness: none
script:
  - { id: w0, at: 50ms, client: c1, do: write, key: x, value: 0 }
  - { id: w1, at: 120ms, client: c1, do: write, key: x, value: 1 }
  - { id: r1, at: 850ms, client: c1, do: read, key: x }
faults:
  # s2 leads term 1, because Figure 8 starts with s1 as the leader of term 2.
  - { id: s2-leads, at: 10ms, kind: fire-timer, target: s2, timer: election }
  - { id: s1-leads, at: 75ms, kind: fire-timer, target: s1, timer: election }
  - {
      id: only-s2-hears-s1,
      at: 100ms,
      kind: messages,
      from: s1,
      to: [s3, s4, s5],
      types: [AppendEntries],
      drop: 100%,
      for: 150ms,
    }
  # (b) s1 crashes. s5 is elected by s3, s4 and itself, and appends an entry that it does not
  # replicate.
  - { id: s1-crashes, at: 200ms, kind: kill, target: s1, for: 140ms }
  - {
      id: s5-replicates-nothing,
      at: 250ms,
      kind: messages,
      from: s5,
      to: servers,
      types: [AppendEntries],
      drop: 100%,
      for: 60ms,
    }
  - { id: s5-leads, at: 255ms, kind: fire-timer, target: s5, timer: election }
  - { id: s5-crashes, at: 300ms, kind: kill, target: s5, for: 240ms }
  # (c) s1 restarts and is re-elected. Its old entry and its new no-op reach s3, and so a majority.
  - { id: s1-runs, at: 350ms, kind: fire-timer, target: s1, timer: election }
  - { id: s1-runs-again, at: 380ms, kind: fire-timer, target: s1, timer: election }
  - {
      id: s4-hears-nothing,
      at: 345ms,
      kind: messages,
      from: s1,
      to: s4,
      types: [AppendEntries],
      drop: 100%,
      for: 190ms,
    }
  - { id: s1-crashes-again, at: 500ms, kind: kill, target: s1 }
  # (e) s5 restarts and campaigns, but s2 and s3 reject it. s3, which has both entries, is then
  # elected.
  - { id: s5-runs, at: 560ms, kind: fire-timer, target: s5, timer: election }
  - { id: s5-leads-again, at: 590ms, kind: fire-timer, target: s5, timer: election }
  - { id: s3-leads, at: 650ms, kind: fire-timer, target: s3, timer: election }
require:
  outcomes: { r1: { ok: 1 } }
  events:
    - { mark: leader, node: s1, where: { term: 2 } }
    - { mark: leader, node: s5, times: 1, where: { term: 3 } }
    - { mark: leader, node: s1, where: { term: 4 } }
    - { mark: leader, node: s3, atLeast: 1 }
properties: { own-term-commit: holds, leader-completeness: holds, committed-never-removed: holds }
