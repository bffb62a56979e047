# yaml-language-server: $schema=../scenario.schema.json
name: quorum-monotonic-reads
title: 'Minimal violation of monotonic-reads: R + W > N, versions read from a quorum'
seed: '86'
protocol: replication
topology: { servers: 3, clients: 4 }
config: { writes: quorum, clock: asked, repair: never }
network: { latency: { exponential: { mean: 20ms } } }
duration: 4s
liveness: none
script:
  - { id: op0, at: 5.989ms, client: c3, do: write, key: x, value: 1 }
  - { id: op1, at: 10.492ms, client: c2, do: read, key: y }
  - { id: op4, at: 75.886ms, client: c3, do: write, key: y, value: 2 }
  - { id: op5, at: 162.311ms, client: c1, do: read, key: x }
  - { id: op6, at: 186.959ms, client: c2, do: write, key: y, value: 3 }
  - { id: op7, at: 204.811ms, client: c3, do: write, key: y, value: 4 }
  - { id: op9, at: 271.81ms, client: c1, do: read, key: y }
  - { id: op11, at: 316.117ms, client: c2, do: read, key: y }
  - { id: op12, at: 363.025ms, client: c3, do: write, key: x, value: 6 }
  - { id: op15, at: 402.046ms, client: c2, do: read, key: y }
  - { id: op16, at: 415.801ms, client: c4, do: write, key: y, value: 8 }
  - { id: op18, at: 458.466ms, client: c3, do: read, key: x }
  - { id: op19, at: 478.78ms, client: c2, do: read, key: x }
  - { id: op20, at: 481.767ms, client: c3, do: write, key: x, value: 10 }
  - { id: op24, at: 557.45ms, client: c3, do: read, key: x }
  - { id: op25, at: 560.741ms, client: c2, do: write, key: y, value: 12 }
  - { id: op27, at: 605.173ms, client: c3, do: read, key: y }
  - { id: op30, at: 660.497ms, client: c2, do: read, key: y }
  - { id: op32, at: 709.671ms, client: c2, do: write, key: x, value: 15 }
  - { id: op33, at: 716.548ms, client: c3, do: read, key: y }
  - { id: op36, at: 786.607ms, client: c3, do: read, key: x }
  - { id: op37, at: 789.884ms, client: c2, do: read, key: y }
  - { id: op40, at: 842.022ms, client: c3, do: write, key: x, value: 18 }
  - { id: op41, at: 858.778ms, client: c4, do: read, key: x }
  - { id: op42, at: 895.501ms, client: c3, do: read, key: y }
  - { id: op43, at: 914.614ms, client: c2, do: write, key: x, value: 19 }
  - { id: op44, at: 939.748ms, client: c3, do: read, key: y }
  - { id: op46, at: 1.058451s, client: c2, do: write, key: x, value: 21 }
  - { id: op47, at: 1.792418s, client: c4, do: read, key: y }
  - { id: op51, at: 2.841592s, client: c4, do: write, key: y, value: 23 }
  - { id: op52, at: 2.95735s, client: c1, do: read, key: x }
  - { id: op57, at: 3.122047s, client: c4, do: read, key: x }
faults:
  - { id: f2, at: 867.967ms, kind: kill, target: random 1, for: 418.438ms, mayMiss: true }
  - { id: f3, at: 1.105477s, kind: power-loss, target: majority, for: 566.225ms, mayMiss: true }
  - { id: f6, at: 1.825757s, kind: power-loss, target: majority, for: 291.963ms, mayMiss: true }
  - { id: f7, at: 1.959493s, kind: power-loss, target: majority, for: 708.784ms, mayMiss: true }
properties: { monotonic-reads: violated }
