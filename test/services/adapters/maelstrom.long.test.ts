import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';

import { createGrid, nameNodes } from '../../../src/services/adapters/maelstrom/protocol.ts';
import {
  simulation,
  type SimulationDefinition,
} from '../../../src/services/define/define-simulation.ts';
import type { AdapterOptions, MaelstromOptions } from '../../../src/services/adapters/options.ts';
import { applySwarm } from '../../../src/search/strategies/swarm.ts';
import { listFailures } from '../../../src/search/campaign/signature.ts';
import { listFailed, runAdapter } from './run-adapter.ts';

const folder = mkdtempSync(join(tmpdir(), 'maelstrom-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});
afterEach(() => vi.unstubAllEnvs());

const createAdapter = (maelstrom: MaelstromOptions, env = {}): AdapterOptions => ({
  contract: 'store',
  entry: new URL('programs/maelstrom-node.cjs', import.meta.url),
  maelstrom: { keepsState: false, ...maelstrom },
  timeout: '100ms',
  servers: 3,
  env: { WORKLOAD: maelstrom.workload, ...env },
});
const run = (
  workload: MaelstromOptions['workload'],
  env = {},
  rest: Partial<SimulationDefinition> = {},
) =>
  runAdapter({ adapter: createAdapter({ workload }, env), duration: '400ms', faults: [], ...rest });

describe('lin-kv', () => {
  test.each([
    [{}, []],
    [{ MODE: 'local' }, ['error-codes', 'linearizable']],
    [{ MODE: 'all-lead' }, ['election-safety']],
    [{ CODE: '13' }, []],
    [{ CODE: '11' }, ['linearizable']],
    [{ MISMATCH: '20' }, ['error-codes']],
  ])('%j violates %j', async (env, failed) => {
    expect(listFailed(await run('lin-kv', env))).toEqual(failed);
  });

  test.each([
    [{}, []],
    [{ MISSING: '22' }, ['error-codes']],
  ])('cas of a missing key with %j violates %j', async (env, failed) => {
    const result = await run('lin-kv', env, { workload: { keys: 20 } });
    expect(listFailed(result)).toEqual(failed);
  });

  test.each(['1', '21', '22', '30'])('error %s rules out an effect', async (CODE) => {
    expect(listFailed(await run('lin-kv', { CODE }))).toEqual(['linearizable']);
  });

  test('the first value is 0', async () => {
    const rest = { clients: 1, workload: { operations: 1, mix: { write: 1 } } };
    expect(listFailed(await run('lin-kv', { MODE: 'drops-zero' }, rest))).toContain('linearizable');
  });

  test('a copy of a request is not delivered', async () => {
    const adapter = { ...createAdapter({ workload: 'lin-kv' }), servers: 1 };
    const result = await run('lin-kv', {}, { adapter, network: { duplicate: '50%' } });
    expect(listFailed(result)).toEqual([]);
  });

  test('only synced files outlast a power loss', async () => {
    const rest: Partial<SimulationDefinition> = {
      faults: [{ at: '390ms', kind: 'power-loss', target: 'n0', for: '10ms' }],
      disk: { unsynced: 'none' },
      workload: { mix: { read: 1, write: 1 } },
    };
    expect(listFailed(await run('lin-kv', {}, rest))).toEqual([]);
    expect(listFailed(await run('lin-kv', { MODE: 'no-fsync' }, rest))).toEqual(['linearizable']);
  });
});

test.each(['g-counter'] as const)('%s is read at every node', async (workload) => {
  expect(listFailed(await run(workload))).toEqual([]);
  expect(listFailed(await run(workload, { MODE: 'forgets-last' }))).toEqual([
    'quiescent-convergence',
  ]);
});

test.each(['broadcast'] as const)('%s has the element 0', async (workload) => {
  expect(listFailed(await run(workload, { MODE: 'drops-zero' }))).toEqual([
    'quiescent-convergence',
  ]);
});

test.each(['g-counter'] as const)('%s believes only definite errors', async (workload) => {
  const rest = {
    workload: { mix: { read: 1, [workload === 'broadcast' ? workload : 'add']: 20 } },
  };
  expect(listFailed(await run(workload, { CODE: '13' }, rest))).toEqual([]);
  expect(listFailed(await run(workload, { CODE: '11' }, rest))).toEqual(['quiescent-convergence']);
});

test.each([
  [{ LATER: 'ready' }, 'InvalidMessage'],
  [{ LATER: '{"src":"n1","dest":"","body":{}}' }, 'UnknownDestination'],
  [{ LATER: '{"src":"","dest":"n0","body":{}}' }, 'UnknownSource'],
  [{ REPLY: '{"type":"done"}' }, 'InvalidReply'],
  [{ REPLY: '{"in_reply_to":999}' }, 'InvalidReply'],
  [{ MODE: 'wrong-field' }, 'InvalidReply'],
])('the mistake %j after init fails the run with %s', async (env, kind) => {
  const failures = listFailures(
    await run('lin-kv', env, { duration: '600ms', liveness: 'none' }),
  ).filter(({ violated }) => violated);
  expect(failures[0]).toMatchObject({ property: 'no-exceptions', kind, place: { service: 'n' } });
});

describe('a single node', () => {
  const adapter = { ...createAdapter({ workload: 'broadcast' }), servers: 1 };

  test('gets no fault that it has not declared', async () => {
    const { scenario: document, protocol } = simulation({ name: 'test', adapter });
    const subject = { document, file: 'test', protocols: { test: protocol } };
    for (let seed = 0; seed < 60; seed += 1) {
      const { nemesis, faults } = applySwarm(subject, `${seed}`, true);
      expect([nemesis, faults]).toEqual([undefined, undefined]);
    }
    expect(listFailed(await runAdapter({ adapter, faults: [] }))).toEqual([]);
  });

  test('cannot ask for a profile that its options rule out', () => {
    expect(() => simulation({ name: 'test', adapter, faults: 'crashes' })).toThrow(/rule out/);
  });
});

test('a stale read is no failure in a run without final reads', async () => {
  const { properties } = await run('g-set', {}, { liveness: 'none' });
  expect(properties.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
});

test('the template survives partitions, but not without its retries', async () => {
  const entry = 'templates/adapters/maelstrom/node.mjs';
  const broken = join(folder, 'once.mjs');
  writeFileSync(
    broken,
    readFileSync(entry, 'utf8').replace('[...messages]', '$&, _: messages.clear()'),
  );
  const adapter = { ...createAdapter({ workload: 'broadcast' }), timeout: '300ms' };
  expect(listFailed(await runAdapter({ adapter: { ...adapter, entry } }))).toEqual([]);
  expect(listFailed(await runAdapter({ adapter: { ...adapter, entry: broken } }))).toEqual([
    'quiescent-convergence',
  ]);
});

test('five nodes form a grid with three columns', () => {
  expect(Object.values(createGrid(nameNodes(5))).map(String)).toEqual([
    'n1,n3',
    'n0,n2,n4',
    'n1',
    'n0,n4',
    'n1,n3',
  ]);
});

test.each([
  [{}, ['halves']],
  [{ keepsState: true }, ['halves', 'power-loss-one', 'failed-sync']],
  [{ faults: 'all' }, ['halves', 'late-copy', 'lossy']],
] as const)('with %j, the suite draws %j', (options, expected) => {
  const adapter = createAdapter({ workload: 'lin-kv', ...options });
  const { scenario: document, protocol } = simulation({ name: 'test', adapter });
  const drawn = Array.from({ length: 60 }, (_, seed) => {
    const subject = { document, file: 'test', protocols: { test: protocol } };
    const { nemesis, network } = applySwarm(subject, `${seed}`, true);
    const isLossy = network?.loss !== '0%' || network.duplicate !== '0%';
    return [...Object.keys(nemesis?.weights ?? {}), isLossy && 'lossy'];
  }).flat();
  const kinds = ['halves', 'power-loss-one', 'failed-sync', 'late-copy', 'lossy'];
  expect(kinds.filter((kind) => drawn.includes(kind))).toEqual(expected);
});

describe('an error names its cause', () => {
  test.each([
    [{ PRINT: 'ready' }, /not JSON: "ready".*stderr/],
    [{ PRINT: '{"level":30}' }, /`dest`/],
    [{ PRINT: '{"src":"n0","dest":"seq-kv","body":{}}' }, /service seq-kv/],
    [{ PRINT: '{"src":"n0","dest":"n9","body":{}}' }, /"n9".*adapter\.servers/],
    [{ MODE: 'silent' }, /init_ok/],
    [{ LATER: '{"src":"n0","dest":"seq-kv","body":{}}' }, /service seq-kv/],
    [{ STDIN: '0' }, /reads of stdin/],
    [{ STDIN: '"/dev/stdin"' }, /reads of stdin/],
  ])('for a node with %j', async (env, message) => {
    await expect(run('lin-kv', env)).rejects.toThrow(message);
  });

  test('for another workload, or an option without an effect', async () => {
    await expect(run('kafka' as never)).rejects.toThrow(/"kafka"[^]*g-counter/);
    await expect(run('g-set', {}, { clients: 2 })).rejects.toThrow(/clients.*g-set/);
  });

  /** A module that imports a memory from a host with a name of four letters. */
  const importFrom = (host: string) => `\0asm\x01\0\0\0\x02\x0b\x01\x04${host}\x01m\x02\0\0`;
  test.each([
    ['main.go', 'package main', /GOOS=js/],
    ['native', '\x7fELF\0', /processor.*GOOS=js/],
    ['node.py', 'import sys', /not JavaScript/],
    ['cut.wasm', '\0asm\x01', /damaged/],
    ['wasi.wasm', importFrom('wasi'), /wasip1.*GOOS=js/],
    ['go.wasm', importFrom('gojs'), /Install Go/],
  ])('for the file %s', async (name, content, message) => {
    vi.stubEnv('PATH', folder);
    const entry = join(folder, name);
    writeFileSync(entry, content);
    const adapter = { ...createAdapter({ workload: 'lin-kv' }), entry };
    await expect(runAdapter({ adapter })).rejects.toThrow(message);
  });
});

test.each([
  [undefined, ['coverage']],
  [false, []],
  [true, []],
])('a node that calls fsync, with keepsState: %s, fails %j', async (keepsState, failed) => {
  const adapter = createAdapter({ workload: 'lin-kv', keepsState });
  expect(listFailed(await runAdapter({ adapter, duration: '300ms', faults: [] }))).toEqual(failed);
});
