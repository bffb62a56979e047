# yaml-language-server: $schema=../scenario.schema.json
name: figure8-bug
title: 'Figure 8 bug: committing an old-term entry by counting replicas loses it'
claim: >
  Like figure8, with a leader that commits entries from earlier terms by counting replicas. It
  commits the old entry in step (c), and the entry is overwritten in step (d), so a committed write
  is lost.
source: 'Raft §5.4.2, Figure 8'
tags: [figure-8]
protocol: raft
bug: figure-8
topology: { servers: [s1, s2, s3, s4, s5], clients: 1 }
# Only scripted elections occur and delays are constant, so the run follows Figure 8 step by step.
config:
  reads: readIndex
  electionTimeout: [20s, 30s]
  heartbeat: 40ms
  entriesPerAppend: 1
  pipeline: false
  sessions: false
  attemptTimeout: 60ms
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 630ms
liveness: none
script:
  - { id: w0, at: 50ms, client: c1, do: write, key: x, value: 0 }
  # (a) s1 leads and replicates the write to s2 only.
  - { id: w1, at: 120ms, client: c1, do: write, key: x, value: 1 }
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
  # (c) s1 restarts and is re-elected. Its old entry reaches s3, and so a majority, but no later
  # entry does.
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
  - {
      id: s3-hears-no-more,
      at: 412ms,
      kind: messages,
      from: s1,
      to: s3,
      types: [AppendEntries],
      drop: 100%,
      for: 88ms,
    }
  - { id: s1-crashes-again, at: 500ms, kind: kill, target: s1 }
  # (d) s5 restarts, is elected by s3, s4 and itself, and overwrites the entry.
  - { id: s5-runs, at: 560ms, kind: fire-timer, target: s5, timer: election }
  - { id: s5-leads-again, at: 590ms, kind: fire-timer, target: s5, timer: election }
require:
  events:
    - { mark: leader, node: s1, where: { term: 2 } }
    - { mark: leader, node: s5, where: { term: 3 } }
    - { mark: leader, node: s1, where: { term: 4 } }
    - { mark: leader, node: s5, where: { term: 5 } }
properties:
  own-term-commit: violated
  leader-completeness: violated
  committed-never-removed: violated
  state-machine-safety: violated
