import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';

import { makeDataFolder } from '../mariadb.ts';
import { MARIADB_CASES } from './mariadb-cases.ts';
import { MONGO_CASES } from './mongo-cases.ts';
import { POSTGRES_CASES } from './postgres-cases.ts';
import { hasMariaDb, RealMariaDbCluster } from './real-mariadb-cluster.ts';
import { hasMongoDb, RealMongoCluster } from './real-mongo-cluster.ts';
import { hasPostgres, makeTemplate, RealPostgresCluster } from './real-postgres-cluster.ts';
import { testOnRealServers } from './test-on-real-servers.ts';

/** Template data directories. Copying one is faster than initializing a new one. */
const postgres = mkdtempSync(join(tmpdir(), 'splitbrain-postgres-'));
const mariaDb = mkdtempSync(join(tmpdir(), 'splitbrain-mariadb-'));

beforeAll(() => {
  if (hasPostgres()) makeTemplate(postgres);
  if (hasMariaDb()) makeDataFolder(mariaDb);
});
afterAll(() => {
  for (const folder of [postgres, mariaDb]) rmSync(folder, { recursive: true, force: true });
});

testOnRealServers(POSTGRES_CASES, {
  areInstalled: hasPostgres,
  missing:
    'there is no initdb: install PostgreSQL (Debian: apt-get install postgresql), or name its folder in POSTGRES_BIN',
  createCluster: (story) => new RealPostgresCluster(story, join(postgres, 'template')),
});

testOnRealServers(MARIADB_CASES, {
  areInstalled: hasMariaDb,
  missing: 'mariadbd does not run: install it (Debian: apt-get install mariadb-server)',
  createCluster: (story) => new RealMariaDbCluster(story, mariaDb),
});

testOnRealServers(MONGO_CASES, {
  areInstalled: hasMongoDb,
  missing:
    'mongod does not run: install MongoDB (conda-forge: mongodb), or name the program in MONGOD',
  createCluster: (story) => new RealMongoCluster(story),
});
