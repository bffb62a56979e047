# yaml-language-server: $schema=../scenario.schema.json
name: chained-partition
title: 'Chained partition: plain Raft deposes a healthy leader'
claim: >
  a and c can each reach only b. a leads and commits with b, but c hears no leader and starts an
  election, and its higher term deposes a through b. This ends only when b, which both can reach,
  wins an election. In constrained-election-star, no server can win.
source: 'OmniPaxos, Ng, Haridi, Carbone, EuroSys 2023 (chained partition)'
protocol: raft
topology: { servers: [a, b, c], clients: 1 }
config: { reads: readIndex, sessions: false }
network:
  latency: 5ms
  links: [{ from: a, to: c, loss: 100% }, { from: c, to: a, loss: 100% }]
disk: { sync: 1ms }
duration: 1s
liveness: 10s
idle: 6s
script:
  - { id: w1, at: 50ms, client: c1, do: write, key: x, value: 1 }
faults:
  - { id: a-leads, at: 10ms, kind: fire-timer, target: a, timer: election }
require:
  {
    outcomes: { w1: ok },
    events:
      [
        { mark: leader, node: a, atLeast: 1 },
        { mark: leader, atLeast: 2 },
        { mark: leader, node: b, atLeast: 1 },
      ],
  }
