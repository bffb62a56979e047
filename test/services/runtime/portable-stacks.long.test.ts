import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { API, ModuleKind } from 'typescript-native/sync';
import { afterAll, expect, it, onTestFinished } from 'vitest';

import { compileDocument } from '../../../src/search/documents/document.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { PRINT } from '../../../src/sim/engine/event-kind.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import type { TraceLevel } from '../../../src/sim/engine/trace.ts';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-stacks-')));
afterAll(() => {
  rmSync(root, { recursive: true });
});

/** Writes a project and returns its entry file. */
function writeProject(name: string, source: string): string {
  const files = {
    'server.cjs': source,
    'node_modules/failing/index.js': "exports.fail = () => { throw new Error('no stock'); };",
  };
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name, file)), { recursive: true });
    writeFileSync(join(root, name, file), text);
  }
  return join(root, name, 'server.cjs');
}

async function run(entry: string, trace: TraceLevel = 'full'): Promise<RunResult> {
  const { scenario, protocol } = simulation({
    name: 'stacks',
    duration: '1s',
    services: { api: { entry } },
    async client({ http, wait }) {
      await wait('100ms');
      await http.get('api', '/').catch(() => undefined);
    },
  });
  await waitForServices();
  const subject = { document: scenario, file: 'stacks.sim.js', protocols: { stacks: protocol } };
  return onNextMacrotask(() => runScenario(compileDocument(subject), { seed: '1', trace }));
}

function logOf({ trace }: RunResult): unknown[] {
  const rows = Array.from({ length: trace.keptRows() }, (_, index) => trace.row(index));
  return rows.filter(({ kind }) => kind === PRINT).map(({ payload }) => payload);
}

it("the hash ignores a service's log lines, but the trace still contains them", async () => {
  const source = "for (const part of __dirname.split('/')) console.log(part, __filename);";
  const short = await run(writeProject('log', source));
  const long = await run(writeProject('a much/longer path', `${source} console.log(1);`));
  expect(long.hash).toBe(short.hash);
  expect(logOf(long)).toHaveLength(logOf(short).length + 1);
});

const SENDS_STACK = `Error.stackTraceLimit = 100;
require('node:http').createServer(async function handle(request, response) {
  await null;
  try { require('failing').fail(); } catch (error) { console.log(error.stack); response.end(error.stack); }
}).listen(3000);`;

it('a stack in a response is the same in any directory and at any trace level', async () => {
  const first = await run(writeProject('send', SENDS_STACK));
  expect(logOf(first)).toEqual([
    'Error: no stock',
    '    at exports.fail (node_modules/failing/index.js:1:30)',
    '    at Server.handle (server.cjs:4:28)',
  ]);
  const moved = writeProject('moved (to) $& here', SENDS_STACK);
  symlinkSync(dirname(moved), join(root, 'link'));
  expect((await run(moved, 'off')).hash).toBe(first.hash);
  expect((await run(join(root, 'link', 'server.cjs'), 'events')).hash).toBe(first.hash);
  const changed = writeProject('changed', SENDS_STACK.replace('end(error.stack)', "end('other')"));
  expect((await run(changed)).hash).not.toBe(first.hash);
});

it('code can still find its own file in a stack, and Node.js errors keep their code', async () => {
  const source = `console.log(new Error().stack.includes(__filename));
    try { Buffer.alloc('1'); } catch (error) { console.log(error.stack.split(':')[0]); }`;
  expect(logOf(await run(writeProject('locate', source)))).toEqual([
    'true',
    'TypeError [ERR_INVALID_ARG_TYPE]',
  ]);
});

it('a crash is reported with its full stack, and the host formats stacks as before', async () => {
  const before: unknown = Reflect.get(Error, 'prepareStackTrace');
  const entry = writeProject(
    'crash',
    "const error = new Error('boom'); console.log(error.stack); throw error;",
  );
  const { failures } = await run(entry);
  expect(failures[0]!.error.stack).toContain(`${entry}:1:15`);
  expect(Reflect.get(Error, 'prepareStackTrace')).toBe(before);
});

const TYPED = `import { join } from 'node:path';
interface Row { id: number }
function load(row: Row): string { return join('a') + fail(row); }
function fail(_: Row): never { throw new Error('no row'); }
try { load({ id: 1 }); } catch (error) { console.log((error as Error).stack); }
load({ id: 2 });`;

/** Compiles the program to `dist/server.cjs`, with the comment that `link` makes of its map. */
function writeCompiled(name: string, link: (map: string) => string, sourceRoot = '..'): string {
  using api = new API();
  const { outputText, sourceMapText } = api.transpileModule(TYPED, {
    fileName: 'server.ts',
    compilerOptions: { module: ModuleKind.CommonJS, sourceMap: true, sourceRoot },
  });
  const code = outputText.replace(/(?<=sourceMappingURL=).*/, link(sourceMapText!));
  const entry = writeProject(`${name}/dist`, code);
  writeFileSync(`${entry}.map`, sourceMapText!);
  return entry;
}

it.each([
  ['an external map', () => 'server.cjs.map'],
  ['an inline map', (map: string) => `data:application/json;base64,${btoa(map)}`],
])('stacks of compiled code follow %s', async (name, link) => {
  const result = await run(writeCompiled(name, link));
  expect(logOf(result).slice(1, 3)).toEqual([
    '    at fail (../server.ts:4:38)',
    '    at load (../server.ts:3:54)',
  ]);
  expect(result.failures[0]!.error.stack).toContain(`${join(root, name, 'server.ts')}:4:38`);
});

it('stacks show no absolute path from a map, and ignore a missing map', async () => {
  const pinned = writeCompiled('pinned', () => 'server.cjs.map', '/build/agent/src');
  expect(logOf(await run(pinned))[1]).toBe('    at fail (server.ts:4:38)');
  const missing = writeCompiled('missing', () => 'none.map');
  expect(logOf(await run(missing))[1]).toMatch(/fail \(server\.cjs:/);
});

it.each(['mts', 'cts'])('stacks of a .%s file have the columns of its source', async (type) => {
  const entry = join(dirname(writeProject(type, '')), `server.${type}`);
  writeFileSync(entry, TYPED);
  expect(logOf(await run(entry)).slice(1, 3)).toEqual([
    `    at fail (server.${type}:4:38)`,
    `    at load (server.${type}:3:54)`,
  ]);
});

const AWAITS = `async function query() {
  await new Promise((resolve) => setTimeout(resolve, 1));
  throw new Error('failed');
}
async function load(depth) { await (depth === 0 ? query() : load(depth - 1)); }
const print = ({ stack }) => console.log(stack.match(/at (async )?\\w+/g).join());
load(1).catch(print).then(() => load(30)).catch(print).then(() => { Error.stackTraceLimit = 2; });`;

it("a stack has up to ten frames with async ones, whatever the host's limit", async () => {
  const hostLimit = Error.stackTraceLimit;
  onTestFinished(() => void (Error.stackTraceLimit = hostLimit));
  const entry = writeProject('async', AWAITS);
  for (const limit of [3, 200]) {
    Error.stackTraceLimit = limit;
    expect(logOf(await run(entry))).toEqual(
      [2, 9].map((count) => ['at query', ...Array(count).fill('at async load')].join()),
    );
    expect(Error.stackTraceLimit).toBe(limit);
  }
});
