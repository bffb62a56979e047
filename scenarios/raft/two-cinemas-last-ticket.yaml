# yaml-language-server: $schema=../scenario.schema.json
name: two-cinemas-last-ticket
title: 'Compare-and-set race: two clients compete for the last ticket, and exactly one wins'
claim: >
  Two cinemas share one stock with one ticket left, and both try to sell it at the same time through
  different servers. The cluster picks one order for all: one sale succeeds, the other fails, and
  both cinemas then see 0 tickets.
protocol: raft
topology: { servers: 3, clients: 2 }
config: { reads: readIndex }
network: { latency: [1ms, 10ms] }
duration: 2s
script:
  - { id: stock, at: 500ms, client: c1, do: write, key: tickets, value: 1 }
  - {
      id: sale-1,
      when: { operation: stock, is: completed },
      after: 20ms,
      client: c1,
      do: cas,
      key: tickets,
      value: [1, 0],
    }
  - {
      id: sale-2,
      when: { operation: stock, is: completed },
      after: 20ms,
      client: c2,
      do: cas,
      key: tickets,
      value: [1, 0],
    }
  - { id: left-1, at: 1500ms, client: c1, do: read, key: tickets }
  - { id: left-2, at: 1500ms, client: c2, do: read, key: tickets }
properties: { linearizable: holds, state-machine-safety: holds }
