# yaml-language-server: $schema=../scenario.schema.json
name: zk-revoke-works-on
title: A revoked holder releases its lock but keeps working
claim: >
  The revocation listener deletes the znode immediately while the critical section continues. The
  old holder writes after the next holder has written.
source: 'apache/curator, RevocationListener'
protocol: zookeeper
bug: asked-holder-works-on
topology: { servers: [z1, z2, z3, store], clients: 3 }
config: { revokeAfter: 500ms, hold: 100ms, holds: { c1: 1500ms } }
network: { latency: [1ms, 2ms], fifo: true }
duration: 6s
liveness: 10s
script:
  - { id: warm, at: 1s, client: c2, do: read, key: x }
  - { id: s1, at: 2000ms, client: c1, do: increment, key: x }
  - { id: s2, at: 2030ms, client: c2, do: increment, key: x }
properties:
  {
    mutual-exclusion-belief: violated,
    belief-within-grant: violated,
    mutual-exclusion-effect: violated,
    no-lost-update: violated,
    linearizable: violated,
  }
