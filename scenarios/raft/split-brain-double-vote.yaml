# yaml-language-server: $schema=../scenario.schema.json
name: split-brain-double-vote
title: 'Split brain: a double vote elects two leaders in one term, and a write is lost'
claim: >
  A planted bug lets c vote for both a and b in term 1. Both become leader of that term, and both
  acknowledge a write at the same log index. After b dies, c2 reads 10 instead of the 20 that it
  wrote. The rule of one vote per term prevents this.
source: 'Raft §5.2'
baseline: single-vote-one-leader
tags: [election-safety, split-brain]
protocol: raft
bug: double-vote
topology: { servers: [a, b, c], clients: 2 }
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
duration: 2s
liveness: none
script:
  # With these reads, each client finds the leader that it can reach.
  - { at: 50ms, client: c1, do: read, key: x }
  - { at: 50ms, client: c2, do: read, key: x }
  - { id: first, at: 900ms, client: c1, do: write, key: x, value: 10 }
  - { id: second, at: 1s, client: c2, do: write, key: x, value: 20 }
  - { id: read, at: 1200ms, client: c2, do: read, key: x }
faults:
  - { id: two-sites, at: 0ms, for: 700ms, kind: partition, groups: [[a, c1], [b, c2]] }
  - { id: a-and-b-apart, at: 0ms, kind: links, links: [[a, c], [b, c], [c, a], [c, b]] }
  - { id: a-runs, at: 10ms, kind: fire-timer, target: a, timer: election }
  - { id: b-runs, at: 10ms, kind: fire-timer, target: b, timer: election }
  - { id: b-dies, at: 1100ms, kind: kill, target: b }
require:
  outcomes: { first: ok, second: ok, read: { ok: 10 } }
  events:
    - { mark: vote, node: c, where: { granted: true }, times: 2, print: each }
    - { mark: role, where: { to: leader, term: 1 }, times: 2, print: each }
properties:
  {
    linearizable: violated,
    answers-are-committed: violated,
    answers-follow-the-log: violated,
    one-vote-a-term: violated,
    election-quorum: violated,
    election-safety: violated,
    log-matching: violated,
    state-machine-safety: violated,
  }
