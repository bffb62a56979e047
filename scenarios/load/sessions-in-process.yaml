# yaml-language-server: $schema=../scenario.schema.json
name: sessions-in-process
title: 'Sticky sessions in memory: a restart logs out a third of the users'
claim: >
  Each user is always routed to the same one of three web servers, which stores the session in
  memory. A restart loses all sessions on that server.
source: 'users logged out = 1 / servers'
protocol: tiers
topology: { servers: [web1, web2, web3], clients: 2 }
config: { tiers: { web: { servers: [web1, web2, web3], kept: memory, exists: 0 } } }
network: { latency: 1ms }
duration: 6s
script:
  - { at: 1s, client: c1, do: write, key: x, value: ann }
  - { at: 1s, client: c2, do: write, key: y, value: bob }
  - { at: 1s, client: c1, do: write, key: z, value: eve }
  - { at: 4s, client: c1, do: read, key: x }
  - { at: 4s, client: c2, do: read, key: y }
  - { at: 4s, client: c1, do: read, key: z }
faults: [{ id: deploy, at: 2s, kind: kill, target: web2, for: 500ms }]
properties: { linearizable: violated }
