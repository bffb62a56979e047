# yaml-language-server: $schema=../scenario.schema.json
name: single-vote-one-leader
title: 'Election safety: one vote per server allows only one leader per term'
claim: >
  a and b campaign in term 1 and cannot reach each other. Both need the vote of c, which votes for
  the first request and rejects the second. Both writes go to the one leader, so none is lost when
  b dies.
source: 'Raft §5.2'
tags: [election-safety, split-brain]
protocol: raft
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
  outcomes: { first: ok, second: ok, read: { ok: 20 } }
  events:
    - { mark: role, where: { to: candidate, term: 1 }, times: 2, print: each }
    - { mark: vote, node: c, where: { granted: true }, times: 1 }
    - { mark: vote, node: c, where: { granted: false }, times: 1 }
    - { mark: role, where: { to: leader, term: 1 }, times: 1 }
properties: { election-safety: holds }
