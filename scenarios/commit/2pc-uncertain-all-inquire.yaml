# yaml-language-server: $schema=../scenario.schema.json
name: 2pc-uncertain-all-inquire
title: 'All have promised, nobody was told, the coordinator stays away: termination by `inquire` blocks'
claim: >
  Everyone in doubt asks the coordinator, which is not there. Under every termination rule the rows stay locked until the coordinator is back (the figure in-doubt-max is its
  absence and a bit), and a reader waits behind them. That ends with its restart, not before.
source: 'Bernstein, Hadzilacos & Goodman 1987, §7.4'
protocol: commit
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { termination: inquire }
duration: 5s
liveness: 10s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
  - { id: blocked, at: 500ms, client: c2, do: read, key: x }
faults:
  - { id: crash, when: { message: Vote, on: sent, nth: 3 }, kind: power-loss, target: n1, for: 3s }
require:
  metrics:
    in-doubt-max: { atLeast: 3s, atMost: 3220ms }
    blocked-requests: { atLeast: 1 }
    blocked-max: { atLeast: 2600ms }
