import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';

import { MARIADB_STORIES } from './mariadb-stories.ts';
import { MONGO_STORIES } from './mongo-stories.ts';
import { POSTGRES_STORIES } from './postgres-stories.ts';
import { hasMariaDb, makeDataFolder, RealMariaDbCopies } from './real-mariadb-copies.ts';
import { hasMongoDb, RealMongoCopies } from './real-mongo-copies.ts';
import { hasPostgres, makeTemplate, RealPostgresCopies } from './real-postgres-copies.ts';
import { tellOnRealServers } from './tell-real.ts';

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

tellOnRealServers(POSTGRES_STORIES, {
  areInstalled: hasPostgres,
  missing:
    'there is no initdb: install PostgreSQL (Debian: apt-get install postgresql), or name its folder in POSTGRES_BIN',
  serversOf: (story) => new RealPostgresCopies(story, join(postgres, 'template')),
});

tellOnRealServers(MARIADB_STORIES, {
  areInstalled: hasMariaDb,
  missing: 'mariadbd does not run: install it (Debian: apt-get install mariadb-server)',
  serversOf: (story) => new RealMariaDbCopies(story, mariaDb),
});

tellOnRealServers(MONGO_STORIES, {
  areInstalled: hasMongoDb,
  // Debian has no MongoDB. `.ci/run` sets the variable whenever it installs one.
  isRequired: process.env['MONGOD'] !== undefined,
  missing:
    'mongod does not run: install MongoDB (conda-forge: mongodb), or name the program in MONGOD',
  serversOf: (story) => new RealMongoCopies(story),
});
