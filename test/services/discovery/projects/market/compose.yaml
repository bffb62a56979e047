services:
  gateway: { image: 'node:20', working_dir: /app, volumes: ['.:/app'], command: node gateway.mjs }
  accounts: { image: 'node:20', working_dir: /app, volumes: ['.:/app'], command: node accounts.mjs }
  orders: { image: 'node:20', working_dir: /app, volumes: ['.:/app'], command: node orders.mjs }
  catalog: { image: 'node:20', working_dir: /app, volumes: ['.:/app'], command: node catalog.mjs }
  reports: { image: 'node:20', working_dir: /app, volumes: ['.:/app'], command: node reports.mjs }
  mailer: { image: 'node:20', working_dir: /app, volumes: ['.:/app'], command: node mailer.mjs }
