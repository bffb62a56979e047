// One process fills the cache and another reads it, because only the disk may carry a result.
import {
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
} from 'node:fs';
import { join } from 'node:path';
import { deserialize } from 'node:v8';
import { gunzipSync } from 'node:zlib';

import { afterAll, beforeAll, describe, expect, test } from 'vitest';

import { areInputsUnchanged } from '../../src/services/lifecycle/job-inputs.ts';
import { waitForServices } from '../../src/services/lifecycle/service-runtime.ts';
import { useCliProcess } from '../e2e/cli-process.ts';
import { Workshop } from '../e2e/cli.ts';
import { writeFiles } from '../services/project/inspect/project-folder.ts';

const cli = useCliProcess();
const workshop = new Workshop();
const CACHE = workshop.path('node_modules/.cache/splitbrain');
const SECRET = 'sk7Qw2Er9Ty4Ui1Op';

/** Stores the contents of `migrations`, a variable, an argument and a package's export. */
const JOB = `
  const fs = require('node:fs');
  const files = fs.readdirSync('migrations').map((name) => fs.readFileSync('migrations/' + name, 'utf8'));
  fs.statSync('data');
  fs.existsSync('absent');
  const value = [...files, process.env.VALUE, process.argv[2], require('helper')];
  const socket = require('node:net').connect(6379, 'db');
  socket.on('data', () => socket.end()).write('SET value ' + value.filter(Boolean) + '\\r\\n');
`;
const compilerOptions = { experimentalDecorators: true, emitDecoratorMetadata: true, types: [] };
const FILES = {
  'job.cjs': JOB,
  'failing.cjs': 'process.exit(1);',
  'uploading.cjs': `${JOB} fs.writeFileSync('/uploads/file', '');`,
  'leaking.cjs': `process.env.VALUE = process.env.API_TOKEN; ${JOB}`,
  'job.ts': `import type { Id } from 'ids';
    Reflect.metadata = (_key, type) => () => void (process.env.VALUE = type.name);
    const Column = () => {};
    class Order {
      @Column id: Id;
    }
    require('./job.cjs');`,
  'tsconfig.json': { compilerOptions },
  'node_modules/ids/index.d.ts': 'export type Id = string;',
  '.env': `API_TOKEN=${SECRET}\n`,
  'migrations/1': 'a',
  data: '1',
  'v1/index.js': "module.exports = 'h1';",
  'v2/index.js': "module.exports = 'h1';",
};

const write = (name: string) => (text: string) => workshop.write(name, text);
const remove = (name: string) => () => rmSync(workshop.path(name));

function link(target: string, name: string): void {
  rmSync(workshop.path('node_modules', name), { force: true });
  symlinkSync(target, workshop.path('node_modules', name));
}

beforeAll(() => {
  writeFiles(workshop.folder, FILES);
  mkdirSync(CACHE, { recursive: true });
  copyFileSync(join(import.meta.dirname, 'programs/seed-job.cjs'), workshop.path('seed.cjs'));
  link(join(import.meta.dirname, '../..'), 'splitbrain');
  link(join(import.meta.dirname, '../../node_modules/typescript'), 'typescript');
  for (const name of ['pg', 'mongodb']) link(join(import.meta.dirname, 'node_modules', name), name);
  link(workshop.path('v1'), 'helper');
});
afterAll(() => {
  workshop.remove();
});

/** A job that runs replaces its entry, so an unchanged entry shows that it was used. */
function listEntries(): string[] {
  const files = readdirSync(CACHE).filter((name) => name.startsWith('jobs'));
  return files.map((name) => `${name} ${statSync(join(CACHE, name)).mtimeMs}`);
}

const SERVERS = {
  redis: ["redis({ persistence: 'always' })", "redis('db', 'GET', 'value')"],
  postgres: ['postgres({ server: true })', "sql('db', 'select * from item')"],
  mongodb: ['mongodb()', "mongodb('db', 'test.item', {})"],
};

/** Runs a job and a client that reads its result. `written` has the new or replaced entries. */
async function run(name: string, job: object = {}, server: keyof typeof SERVERS = 'redis') {
  const [builder, query] = SERVERS[server];
  const file = write(`${name}.sim.mjs`)(`import { simulation } from 'splitbrain';
    import * as servers from 'splitbrain/services';
    export default simulation({
      name: '${name}',
      services: {
        db: servers.${builder!},
        seed: { entry: 'job.cjs', job: true, dependsOn: ['db'], ...${JSON.stringify(job)} },
      },
      async client(tools) {
        throw new Error('<' + JSON.stringify(await tools.${query!}) + '>');
      },
      duration: '1s',
    });`);
  const before = listEntries();
  const { code, stdout } = await cli.run(workshop, ['run', file, '--seed', '1']);
  const written = listEntries()
    .filter((entry) => !before.includes(entry))
    .map((entry) => join(CACHE, entry.split(' ')[0]!));
  return { code, stdout, seen: /<"?(.*?)"?>/.exec(stdout)?.[1], written };
}

const runOn = (server: 'postgres' | 'mongodb') =>
  run(server, { entry: 'seed.cjs', argv: [server] }, server);
const DATABASES = ['postgres', 'mongodb'] as const;
const firstRuns = new Map<string, Awaited<ReturnType<typeof run>>>();

describe('with an empty cache', () => {
  test('an entry is invalid after a change to any file that the job used', async () => {
    const first = await run('plain');
    firstRuns.set('redis', first);
    expect(first.seen, first.stdout).toBe('a,h1');
    const { inputs } = deserialize(gunzipSync(readFileSync(first.written[0]!)));
    await waitForServices();
    const create = (name: string) => [() => write(name)(''), remove(name)];
    const edit = (name: keyof typeof FILES, text: string) =>
      [text, FILES[name] as string].map((one) => () => write(name)(one));
    const changes = {
      'a changed file': edit('migrations/1', 'b'),
      'a new file in a listing': create('migrations/2'),
      'a removed file': [remove('migrations/1'), () => write('migrations/1')('a')],
      'a file that was missing': create('absent'),
      'another size': edit('data', '22'),
      'a changed package': edit('v1/index.js', "module.exports = 'h2';"),
      'a package that takes precedence': create('node_modules/helper.js'),
      'another target of a link': ['v2', 'v1'].map((to) => () => link(workshop.path(to), 'helper')),
    };
    write('unrelated.js')('');
    for (const [name, [change, undo]] of Object.entries(changes)) {
      change!();
      expect(areInputsUnchanged(inputs), name).toBe(false);
      undo!();
      expect(areInputsUnchanged(inputs), name).toBe(true);
    }
  });

  test('a job runs again with other variables or arguments', async () => {
    expect((await run('env', { env: { VALUE: 'one' } })).seen).toBe('a,one,h1');
    expect((await run('argv', { argv: ['up'] })).seen).toBe('a,up,h1');
  });

  test('a job that fails or changes a volume is not cached', async () => {
    expect(await run('failing', { entry: 'failing.cjs' })).toMatchObject({ code: 64, written: [] });
    const job = { entry: 'uploading.cjs', volumes: { '/uploads': 'uploads' } };
    expect(await run('uploading', job)).toMatchObject({ seen: 'a,h1', written: [] });
  });

  test('a result is cached only if it contains no secret', async () => {
    const leaked = await run('leaking', { entry: 'leaking.cjs', envFile: '.env' });
    expect(leaked).toMatchObject({ seen: expect.stringMatching(/^a,.+,h1$/), written: [] });
    const { written } = await run('discreet', { envFile: '.env' });
    expect(gunzipSync(readFileSync(written[0]!)).includes(SECRET)).toBe(false);
  });

  test.for(DATABASES)('a job on %s is cached', async (server) => {
    const first = await runOn(server);
    firstRuns.set(server, first);
    expect(first.seen, first.stdout).toMatch(/"value":"0\.\d+"/);
    expect(first.written).toHaveLength(1);
  });

  // It comes last, because each later entry of the process would depend on the compiled file.
  test('a compiled job is cached', async () => {
    const { seen, written } = await run('compiled', { entry: 'job.ts' });
    expect([seen, written.length]).toEqual(['a,String,h1', 1]);
  });
});

describe('in the next process', () => {
  beforeAll(() => cli.restart());

  test.for(DATABASES)('a cached job gives the same run with %s', async (server) => {
    expect(await runOn(server)).toEqual({ ...firstRuns.get(server), written: [] });
  });

  test('a damaged entry is rebuilt', async () => {
    const first = firstRuns.get('redis')!;
    truncateSync(first.written[0]!, 100);
    expect(await run('plain')).toEqual(first);
  });

  test('a job runs again after a change to a declaration that only the compiler read', async () => {
    write('node_modules/ids/index.d.ts')('export type Id = boolean;');
    expect((await run('compiled', { entry: 'job.ts' })).seen).toBe('a,Boolean,h1');
  });
});
