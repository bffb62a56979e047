# yaml-language-server: $schema=../scenario.schema.json
name: etcd-leader-crash-in-delay
title: The leader crashes during the lock-delay
claim: >
  The log records that a lease has expired, but not how much of the lock-delay has passed, so the
  new leader restarts the delay. The paused holder resumes within that time and causes no harm.
source: 'Burrows 2006, The Chubby lock service, §2.4, §2.9'
protocol: etcd
topology: { servers: [e1, e2, e3, store], clients: 2 }
config: { ttl: 3s, lockDelay: 6s, fence: none, check: none, hold: 100ms }
network: { latency: [1ms, 2ms], fifo: true }
duration: 18s
liveness: 10s
script:
  - { id: s1, at: 2020ms, client: c1, do: increment, key: x }
  - { id: s2, at: 2300ms, client: c2, do: increment, key: x }
faults:
  - {
      id: gc,
      when: { mark: acquired, node: c1 },
      after: 50ms,
      kind: pause,
      target: c1,
      for: 8500ms,
    }
  - { id: crash, at: 7s, kind: kill, target: leader, for: 6s }
require:
  outcomes: { s1: ok, s2: ok }
  metrics: { handover-max: { atLeast: 7s } }
properties: { belief-within-grant: violated }
