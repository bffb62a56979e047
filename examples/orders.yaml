name: orders-file
services:
  shop: { entry: ./orders/server.js }
clients: { entry: ./orders/client.js, count: 2 }
duration: 8s
faults: { profile: auto, until: 2s }
model: set
