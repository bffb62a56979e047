# yaml-language-server: $schema=../scenario.schema.json
name: short-job-runs-twice
title: Clock skew makes a short scheduled job run twice
claim: >
  Both nodes start the job at noon by their own clocks. The first finishes and releases the lock
  before the second node's clock reaches noon. A lock prevents concurrent runs, but not consecutive
  ones.
source: 'lukas-krecan/ShedLock#8, #6'
protocol: redlock
topology: { servers: [redis, store], clients: 2 }
config: { allowEven: true, ttl: 30s, hold: 50ms, retryCount: 0 }
clocks: { c2: { offset: -1s } }
duration: 12s
script:
  - { id: noon1, at: 5s, client: c1, do: increment, key: job }
  - { id: noon2, at: 6s, client: c2, do: increment, key: job }
require: { outcomes: { noon1: { ok: 1 }, noon2: { ok: 2 } } }
