# yaml-language-server: $schema=../scenario.schema.json
name: follower-crash-catchup-snapshot
title: Follower catch-up with InstallSnapshot after log compaction
claim: >
  The leader has compacted the entries that the follower is missing, so it sends a snapshot in
  chunks, followed by the later entries.
source: 'Raft §7'
protocol: raft
topology: { servers: [s1, s2, s3], clients: 1 }
config:
  {
    reads: readIndex,
    electionTimeout: [20s, 30s],
    heartbeat: 40ms,
    sessions: false,
    attemptTimeout: 60ms,
    entriesPerAppend: 4,
    snapshotEvery: 10,
    snapshotChunk: 1,
  }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 2s
liveness: none
workload: { mix: { write: 1 }, operations: 45, keys: 3, think: [1ms, 2ms], from: 100ms }
faults:
  - { id: s1-leads, at: 10ms, kind: fire-timer, target: s1, timer: election }
  - { id: s3-down, at: 150ms, kind: kill, target: s3, for: 1000ms }
  - { id: s3-down-again, at: 1165ms, kind: kill, target: s3, for: 100ms }
require:
  events: [{ message: InstallSnapshot, from: s1, to: s3, atLeast: 3 }]
  states: { s1: leader t1, s3: follower t1 log 41..46 commit 46 }
properties: { snapshot-is-prefix: holds, deterministic-apply: holds }
