# yaml-language-server: $schema=../scenario.schema.json
name: two-cinemas-oversell
title: 'Overselling: two regions each sell the last ticket from their own replica'
claim: >
  One ticket is left, and a customer arrives at each of two cinemas at the same time. Each checks
  its own replica of the stock, and both sell the ticket. With a single order for both sales, as in
  two-cinemas-last-ticket, the second sale fails.
protocol: replication
topology: { servers: [zhongguancun, xidan], clients: 2 }
config: { writes: regions }
network:
  latency: 20ms
  links:
    - { from: c1, to: zhongguancun, latency: 500us }
    - { from: zhongguancun, to: c1, latency: 500us }
    - { from: c2, to: xidan, latency: 500us }
    - { from: xidan, to: c2, latency: 500us }
duration: 2s
script:
  - { id: stock, at: 100ms, client: c1, do: write, key: tickets, value: 1 }
  - { id: sale-1, at: 1s, client: c1, do: cas, key: tickets, value: [1, 0] }
  - { id: sale-2, at: 1s, client: c2, do: cas, key: tickets, value: [1, 0] }
require: { outcomes: { sale-1: ok, sale-2: ok } }
properties: { linearizable: violated }
