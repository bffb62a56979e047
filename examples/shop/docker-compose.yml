services:
  db:
    image: postgres:17
    environment: { POSTGRES_PASSWORD: shop }
    healthcheck: { test: pg_isready, interval: 2s }
  migrate:
    build: .
    command: npm run migrate
    environment: &database
      DATABASE_URL: postgres://postgres:shop@db/postgres
    depends_on: { db: { condition: service_healthy } }
  api:
    build: .
    restart: always
    deploy: { replicas: 2 }
    environment: *database
    depends_on: { migrate: { condition: service_completed_successfully } }
  worker:
    build: .
    command: npm run start:worker
    environment:
      <<: *database
      PAYMENTS_URL: https://api.payments.example
    depends_on: { migrate: { condition: service_completed_successfully } }
