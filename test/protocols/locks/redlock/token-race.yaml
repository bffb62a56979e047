# A clock jump lets c2 in between c1's read and write-back of the token counters.
protocol: redlock
topology: { servers: [r1, r2, r3, store], clients: [c1, c2] }
config: { fence: quorum-max-writeback, aof: always, checkBelief: false, ttl: 1s, hold: 100ms }
network: { latency: 2ms }
disk: { sync: 1ms }
duration: 3s
script:
  - { at: 100ms, client: c1, do: increment, key: x }
  - { at: 112ms, client: c2, do: increment, key: x }
faults:
  - {
      at: 0ms,
      until: 200ms,
      kind: messages,
      from: c1,
      to: [r1, r2, r3],
      types: [Fence],
      delay: 20ms,
    }
  - { at: 111ms, kind: clock-step, target: [r1, r2], by: 2s }
properties: { mutual-exclusion-grant: violated }
