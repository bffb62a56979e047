// Each command is a new process, because only the disk may carry a result to the next one.
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';

import { afterEach, beforeEach, expect, test } from 'vitest';

import { Workshop } from '../e2e/cli.ts';

const CACHE = 'node_modules/.cache/splitbrain';

/** Stores the contents of `migrations`, a variable, an argument and a package's export. */
const JOB = `
  const fs = require('node:fs');
  const files = fs.readdirSync('migrations').map((name) => fs.readFileSync('migrations/' + name, 'utf8'));
  if (files.includes('fail')) process.exit(1);
  const size = fs.statSync('data', { throwIfNoEntry: false })?.size;
  const value = [...files, size, process.env.VALUE, process.argv[2], require('helper')];
  const socket = require('node:net').connect(6379, 'db');
  socket.on('data', () => socket.end()).write('SET value ' + value.filter(Boolean) + '\\r\\n');
`;

let workshop: Workshop;

beforeEach(() => {
  workshop = new Workshop();
  mkdirSync(workshop.path('node_modules'));
  symlinkSync(join(import.meta.dirname, '../..'), workshop.path('node_modules/splitbrain'));
  symlinkSync(
    join(import.meta.dirname, '../../node_modules/typescript'),
    workshop.path('node_modules/typescript'),
  );
  for (const name of ['pg', 'mongodb'])
    symlinkSync(
      join(import.meta.dirname, 'node_modules', name),
      workshop.path('node_modules', name),
    );
  write('job.cjs', JOB);
  write('migrations/1', 'a');
  write('node_modules/helper/index.js', "module.exports = 'h1';");
  writeSimulation();
});
afterEach(() => {
  workshop.remove();
});

function write(name: string, text: string): void {
  mkdirSync(dirname(workshop.path(name)), { recursive: true });
  workshop.write(name, text);
}

function writeSimulation(
  job: object = {},
  server = "redis({ persistence: 'always' })",
  query = "redis('db', 'GET', 'value')",
): void {
  write(
    'test.sim.mjs',
    `import { writeFileSync } from 'node:fs';
    import { simulation } from 'splitbrain';
    import * as servers from 'splitbrain/services';
    let seen;
    process.on('exit', () => writeFileSync('seen', String(seen)));
    export default simulation({
      name: 'test',
      services: {
        db: servers.${server},
        seed: { entry: 'job.cjs', job: true, dependsOn: ['db'], ...${JSON.stringify(job)} },
      },
      async client(tools) {
        const result = await tools.${query};
        seen = typeof result === 'string' ? result : JSON.stringify(result);
      },
      duration: '1s',
    });`,
  );
}

function listEntries(kind = ''): string[] {
  const names = existsSync(workshop.path(CACHE)) ? readdirSync(workshop.path(CACHE)) : [];
  return names.filter((name) => name.startsWith(kind)).map((name) => workshop.path(CACHE, name));
}

/** Jobs that have run replace their entry, so an unchanged entry shows that it was used. */
function run(): { readonly output: string; readonly seen: string; readonly isCached: boolean } {
  const describeEntries = (): string =>
    listEntries('jobs')
      .map((file) => `${file} ${statSync(file).mtimeMs}`)
      .join();
  const before = describeEntries();
  const { code, stdout, stderr } = workshop.spawned(['run', 'test.sim.mjs', '--seed', '1']);
  expect(code, stdout + stderr).toBe(0);
  expect(stdout).toMatch(/trace [\da-f]{8}/);
  const seen = readFileSync(workshop.path('seen'), 'utf8');
  return { output: stdout, seen, isCached: before !== '' && describeEntries() === before };
}

const SQL = "sql('db', 'select * from item')";

/** Runs a job against a database, and then again from the cache. Returns the first run. */
function expectSameRunFromCache(kind: string, server: string, query: string, entries: number) {
  copyFileSync(join(import.meta.dirname, 'programs/seed-job.cjs'), workshop.path('job.cjs'));
  writeSimulation({ argv: [kind] }, server, query);
  const cold = run();
  expect(cold.seen).toMatch(/"value":"0\.\d+"/);
  expect(listEntries()).toHaveLength(entries);
  expect(run()).toEqual({ ...cold, isCached: true });
  return cold;
}

test.for([
  ['PGlite', 'postgres', 'postgres()', SQL, 2],
  ['MariaDB', 'mysql', 'mysql()', SQL, 2],
  ['MongoDB', 'mongodb', 'mongodb()', "mongodb('db', 'test.item', {})", 1],
] as const)('a cached job gives the same run with %s', ([, kind, server, query, entries]) => {
  expectSameRunFromCache(kind, server, query, entries);
});

test('a cached job gives the same run with PostgreSQL, and damaged entries are rebuilt', () => {
  const cold = expectSameRunFromCache('postgres', 'postgres({ server: true })', SQL, 2);
  for (const file of listEntries()) truncateSync(file, 100);
  expect(run()).toEqual(cold);
  expect(listEntries().map((file) => statSync(file).size > 100)).toEqual([true, true]);
});

test('a job runs again after a change to any file that it used', () => {
  const changes: [() => void, string][] = [
    [() => write('migrations/1', 'b'), 'b,h1'],
    [() => write('migrations/2', 'c'), 'b,c,h1'],
    [() => rmSync(workshop.path('migrations/1')), 'c,h1'],
    [() => write('data', '1'), 'c,1,h1'],
    [() => write('data', '22'), 'c,2,h1'],
    [() => write('node_modules/helper/index.js', "module.exports = 'h2';"), 'c,2,h2'],
    [() => write('node_modules/helper.js', "module.exports = 'h3';"), 'c,2,h3'],
  ];
  expect(run().seen).toBe('a,h1');
  write('unrelated.js', '');
  expect(run()).toMatchObject({ seen: 'a,h1', isCached: true });
  for (const [change, seen] of changes) {
    change();
    expect(run()).toMatchObject({ seen, isCached: false });
  }
});

test('a job runs again after a link gets another target', () => {
  for (const version of ['v1', 'v2']) {
    write(`${version}/index.js`, "module.exports = require('./value.js');");
    write(`${version}/value.js`, `module.exports = '${version}';`);
  }
  for (const version of ['v1', 'v2']) {
    rmSync(workshop.path('node_modules/helper'), { recursive: true });
    symlinkSync(workshop.path(version), workshop.path('node_modules/helper'));
    expect(run().seen).toBe(`a,${version}`);
  }
});

test('a job runs again after a change to its variables or arguments', () => {
  writeSimulation({ env: { VALUE: 'one' } });
  expect(run().seen).toBe('a,one,h1');
  writeSimulation({ env: { VALUE: 'two' } });
  expect(run().seen).toBe('a,two,h1');
  writeSimulation({ env: { VALUE: 'two' }, argv: ['up'] });
  expect(run().seen).toBe('a,two,up,h1');
});

test('a job runs again after a change to a declaration that only the compiler read', () => {
  const compilerOptions = { experimentalDecorators: true, emitDecoratorMetadata: true, types: [] };
  write('tsconfig.json', JSON.stringify({ compilerOptions }));
  write(
    'job.ts',
    `import type { Id } from 'ids';
    Reflect.metadata = (_key, type) => () => void (process.env.VALUE = type.name);
    const Column = () => {};
    class Order {
      @Column id: Id;
    }
    require('./job.cjs');`,
  );
  writeSimulation({ entry: 'job.ts' });
  write('node_modules/ids/index.d.ts', 'export type Id = string;');
  expect(run().seen).toBe('a,String,h1');
  expect(run().isCached).toBe(true);
  write('node_modules/ids/index.d.ts', 'export type Id = boolean;');
  expect(run().seen).toBe('a,Boolean,h1');
});

test('a failed job is not cached', () => {
  write('migrations/1', 'fail');
  expect(workshop.spawned(['run', 'test.sim.mjs']).code).toBe(64);
  expect(listEntries()).toEqual([]);
});

test('a job that changes a volume is not cached', () => {
  write('job.cjs', `${JOB} fs.writeFileSync('/uploads/file', '');`);
  writeSimulation({ volumes: { '/uploads': 'uploads' } });
  expect(run().seen).toBe('a,h1');
  expect(listEntries()).toEqual([]);
});

test('a result is cached only if it contains no secret', () => {
  write('.env', 'API_TOKEN=sk7Qw2Er9Ty4Ui1Op\n');
  write('job.cjs', `process.env.VALUE = process.env.API_TOKEN; ${JOB}`);
  writeSimulation({ envFile: '.env' });
  expect(run().seen).toBe('a,sk7Qw2Er9Ty4Ui1Op,h1');
  expect(listEntries()).toEqual([]);
  write('job.cjs', JOB);
  run();
  expect(gunzipSync(readFileSync(listEntries()[0]!)).includes('sk7Qw2Er9Ty4Ui1Op')).toBe(false);
});
