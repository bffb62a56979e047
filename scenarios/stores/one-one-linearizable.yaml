# yaml-language-server: $schema=../scenario.schema.json
name: one-one-linearizable
title: 'Minimal violation of linearizable: N = 3, R = W = 1, hinted handoff and anti-entropy'
seed: '1'
protocol: replication
topology: { servers: 5, clients: 4 }
config: { writes: quorum, readCopies: 1, writeCopies: 1 }
network: { latency: [1ms, 20ms] }
duration: 1.5s
liveness: none
script:
  - { id: op1, at: 0us, client: c4, do: write, key: x, value: 1 }
  - { id: op2, at: 0us, client: c2, do: read, key: y }
  - { id: op3, at: 0us, client: c1, do: read, key: x }
  - { id: op6, at: 0us, client: c4, do: read, key: y }
  - { id: op7, at: 0us, client: c1, do: write, key: x, value: 3 }
  - { id: op9, at: 107.785ms, client: c1, do: write, key: y, value: 5 }
  - { id: op10, at: 109.273ms, client: c4, do: read, key: x }
  - { id: op13, at: 135.85ms, client: c1, do: read, key: x }
  - { id: op14, at: 141.815ms, client: c4, do: read, key: y }
  - { id: op17, at: 180.154ms, client: c1, do: read, key: x }
  - { id: op18, at: 189.025ms, client: c4, do: write, key: x, value: 8 }
  - { id: op19, at: 208.574ms, client: c1, do: write, key: y, value: 9 }
  - { id: op22, at: 237.324ms, client: c4, do: read, key: y }
  - { id: op23, at: 242.142ms, client: c1, do: write, key: y, value: 10 }
  - { id: op24, at: 266.666ms, client: c1, do: read, key: y }
  - { id: op27, at: 288.632ms, client: c4, do: read, key: x }
  - { id: op28, at: 296.148ms, client: c1, do: write, key: x, value: 11 }
  - { id: op30, at: 315.967ms, client: c4, do: read, key: x }
  - { id: op31, at: 320.62ms, client: c2, do: read, key: y }
  - { id: op32, at: 338.378ms, client: c4, do: read, key: y }
  - { id: op33, at: 339.964ms, client: c1, do: write, key: x, value: 13 }
  - { id: op35, at: 380.718ms, client: c4, do: read, key: y }
  - { id: op37, at: 384.263ms, client: c1, do: read, key: x }
  - { id: op39, at: 421.778ms, client: c4, do: read, key: x }
  - { id: op40, at: 422.341ms, client: c1, do: read, key: y }
  - { id: op41, at: 442.239ms, client: c1, do: read, key: y }
  - { id: op44, at: 455.823ms, client: c4, do: read, key: y }
  - { id: op45, at: 460.148ms, client: c1, do: read, key: x }
  - { id: op47, at: 479.4ms, client: c1, do: read, key: y }
  - { id: op49, at: 499.367ms, client: c4, do: read, key: x }
  - { id: op51, at: 514.694ms, client: c1, do: read, key: x }
  - { id: op52, at: 530.424ms, client: c4, do: write, key: y, value: 18 }
  - { id: op55, at: 550.823ms, client: c1, do: read, key: x }
  - { id: op56, at: 564.948ms, client: c4, do: write, key: x, value: 21 }
  - { id: op58, at: 592.498ms, client: c1, do: write, key: x, value: 22 }
  - { id: op60, at: 603.529ms, client: c4, do: read, key: y }
  - { id: op62, at: 622.921ms, client: c1, do: write, key: x, value: 23 }
  - { id: op64, at: 648.04ms, client: c4, do: write, key: y, value: 25 }
  - { id: op65, at: 648.971ms, client: c1, do: read, key: y }
  - { id: op67, at: 684.296ms, client: c4, do: write, key: y, value: 26 }
  - { id: op68, at: 684.835ms, client: c1, do: read, key: y }
  - { id: op71, at: 708.241ms, client: c1, do: write, key: x, value: 28 }
  - { id: op73, at: 738.662ms, client: c4, do: read, key: y }
  - { id: op75, at: 749.023ms, client: c1, do: write, key: x, value: 30 }
  - { id: op77, at: 773.553ms, client: c4, do: read, key: y }
  - { id: op79, at: 789.966ms, client: c1, do: write, key: x, value: 32 }
  - { id: op81, at: 816.474ms, client: c4, do: write, key: y, value: 33 }
  - { id: op83, at: 832.289ms, client: c1, do: read, key: y }
  - { id: op85, at: 857.805ms, client: c1, do: read, key: y }
  - { id: op87, at: 868.687ms, client: c4, do: read, key: x }
  - { id: op89, at: 890.251ms, client: c4, do: read, key: x }
  - { id: op91, at: 899.378ms, client: c1, do: write, key: y, value: 36 }
  - { id: op93, at: 924.211ms, client: c4, do: read, key: y }
  - { id: op94, at: 925.684ms, client: c1, do: read, key: x }
  - { id: op97, at: 957.536ms, client: c1, do: read, key: y }
  - { id: op99, at: 971.493ms, client: c4, do: read, key: x }
  - { id: op101, at: 995.947ms, client: c1, do: write, key: y, value: 41 }
  - { id: op103, at: 1.007582s, client: c4, do: write, key: y, value: 42 }
  - { id: op104, at: 1.014057s, client: c2, do: write, key: x, value: 43 }
  - { id: op105, at: 1.041428s, client: c1, do: write, key: x, value: 44 }
  - { id: op107, at: 1.060263s, client: c4, do: read, key: x }
  - { id: op111, at: 1.084969s, client: c3, do: read, key: x }
properties: { linearizable: violated }
