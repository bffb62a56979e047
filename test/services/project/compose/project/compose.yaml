x-app: &app
  build: ./api
  environment:
    GREETING: ${COMPOSE_TEST_GREETING:-hello}

services:
  cache:
    image: redis:7
    ports: ['16379:6379']
  prepare:
    <<: *app
    command: node /app/server.mjs --prepare
    volumes: ['shared:/data']
  api:
    <<: *app
    scale: 2
    ports: ['8080:3000']
    volumes: ['shared:/data', './config:/etc/app:ro', './config/settings.mjs:/app/settings.mjs']
    secrets: [token]
    depends_on:
      prepare: { condition: service_completed_successfully }
  search:
    image: elasticsearch:8
  adminer:
    image: adminer

volumes:
  shared:

secrets:
  token: { file: ./config/token.txt }
