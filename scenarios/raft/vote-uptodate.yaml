# yaml-language-server: $schema=../scenario.schema.json
name: vote-uptodate
title: 'Election restriction: a candidate with a stale log gets no votes'
claim: >
  s3 was partitioned while x was written. It campaigns and is rejected, because the other servers
  have the entry. s2, which has it, is then elected. A candidate's log must be at least as up to
  date as the voter's, not strictly more so.
source: 'Raft §5.4.1'
protocol: raft
topology: { servers: [s1, s2, s3], clients: 1 }
config:
  {
    reads: readIndex,
    electionTimeout: [20s, 30s],
    heartbeat: 40ms,
    sessions: false,
    attemptTimeout: 60ms,
  }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 800ms
liveness: none
script:
  - { id: w1, at: 100ms, client: c1, do: write, key: x, value: 1 }
  - { id: r1, at: 600ms, client: c1, do: read, key: x }
faults:
  - { id: s1-leads, at: 10ms, kind: fire-timer, target: s1, timer: election }
  - { id: s3-away, at: 80ms, kind: isolate, target: s3, for: 220ms }
  - { id: s1-crashes, at: 250ms, kind: kill, target: s1 }
  - { id: s3-runs, at: 320ms, kind: fire-timer, target: s3, timer: election }
  - { id: s2-runs, at: 400ms, kind: fire-timer, target: s2, timer: election }
require:
  outcomes: { w1: ok, r1: { ok: 1 } }
  events:
    [
      { mark: candidate, node: s3, times: 1 },
      { mark: leader, node: s3, times: 0 },
      { mark: leader, node: s2, times: 1 },
    ]
properties: { leader-completeness: holds }
