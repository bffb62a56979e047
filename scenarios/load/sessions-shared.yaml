# yaml-language-server: $schema=../scenario.schema.json
name: sessions-shared
title: A shared session store survives a web server restart
claim: >
  The users and the restart of sessions-in-process. The web servers are stateless, so any of them
  can serve any user.
protocol: tiers
topology: { servers: [web1, web2, web3, sessions], clients: 2 }
config:
  tiers:
    web: { servers: [web1, web2, web3], asks: { sessions: {} } }
    sessions: { exists: 0 }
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
