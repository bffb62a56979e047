services:
  api:
    image: node:22
    working_dir: /app
    volumes: ['.:/app']
    command: node slow-api.mjs
    restart: always
    healthcheck: { test: curl -f http://localhost/health, interval: 1s, retries: 10 }
