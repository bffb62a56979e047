name: with-servers
services:
  shop: { entry: ./examples/orders/mended.js, replicas: 1, env: { MODE: test }, argv: [--quiet] }
  cache: { redis: { persistence: always } }
  registry: { etcd: { members: 3 } }
  events: kafka
  jobs: rabbitmq
  locks: zookeeper
  payments: { http: { 'POST /v1/charges': { status: 201 }, lostResponseRate: 0.1 } }
clients: { entry: ./examples/orders/client.js, count: 2 }
duration: 8s
faults: [{ id: restart, kind: kill, target: cache, at: 1s, for: 500ms }]
model: set
