name: late-rejected-write
protocol: raft
topology: { servers: [a, b, c], clients: [c1] }
config: { operationTimeout: 200ms, attemptTimeout: 50ms, checkQuorum: true }
duration: 3s
script:
  - { at: 500ms, client: c1, do: write, key: x, value: 1 }
  - { at: 1700ms, client: c1, do: write, key: x, value: 2 }
faults:
  # Every server rejects the second write, and the next leader receives a copy of it.
  - { at: 1s, for: 1s, kind: partition, groups: [[a], [b], [c]] }
  - { at: 1600ms, for: 400ms, kind: late, from: c1, duplicate: 100%, delay: 1s }
