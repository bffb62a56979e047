const { postgresClient } = require('./postgres-client.cjs');

async function run() {
  const { ask } = postgresClient('db');
  await ask('create extension if not exists "uuid-ossp"; create extension if not exists pgcrypto');
  console.log((await ask('select uuid_generate_v4(), public.gen_random_uuid()')).join());
}

void run();
setTimeout(run, 2_000);
