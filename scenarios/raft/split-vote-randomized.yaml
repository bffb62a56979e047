# yaml-language-server: $schema=../scenario.schema.json
name: split-vote-randomized
title: Randomized election timeouts resolve split votes quickly
claim: >
  The timeout is randomized on every reset, so one server soon starts first, even with an even
  number of servers and constant latency. An even number of servers allows ties and tolerates no
  more failures than one server fewer.
source: 'Raft §5.2'
protocol: raft
topology: { servers: [a, b, c, d], clients: 1 }
config: { reads: readIndex, sessions: false }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 2s
liveness: 5s
script:
  - { id: w1, at: 60ms, client: c1, do: write, key: x, value: 1 }
faults:
  - { id: a-leads, at: 10ms, kind: fire-timer, target: a, timer: election }
  - { id: a-dies, at: 300ms, kind: kill, target: a, for: 1500ms }
require: { outcomes: { w1: ok }, events: [{ mark: leader, atLeast: 2 }] }
