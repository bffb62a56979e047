protocol: paxos
topology: { servers: 3, clients: 2 }
script:
  - { at: 500ms, client: c1, op: write, key: x, value: 1 }
  - { at: 1500ms, client: c2, op: read, key: x }
faults:
  - { at: 1s, kind: kill, target: n1 }
require: { ok-during-faults: [read] }
