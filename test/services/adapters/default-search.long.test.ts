import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import { describe, expect, test } from 'vitest';

import type { SimulationDefinition } from '../../../src/services/define/define-simulation.ts';
import { runScenarioAsync } from '../../../src/scenario/index.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { type AdapterOptions } from '../../../src/services/adapters/options.ts';
import { ADMIN_KINDS } from '../../../src/sim/index.ts';
import { writeAdapter } from './operations.ts';
import { generate, listFailed, runAdapter } from './run-adapter.ts';

type Definition = Omit<SimulationDefinition, 'name'>;

const define = (
  contract: AdapterOptions['contract'],
  file: string,
  adapter: Partial<AdapterOptions> = {},
  rest: Definition = {},
): Definition => ({
  adapter: { contract, entry: new URL(file, import.meta.url), timeout: '300ms', ...adapter },
  ...rest,
});

async function listViolated(definition: Definition, seed: number, env = {}): Promise<string[]> {
  const scenario = generate({ ...definition, adapter: { ...definition.adapter!, env } }, seed);
  await waitForServices();
  const { properties } = (await runScenarioAsync(scenario, { seed: String(seed) }, () => true))!;
  return properties.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
}

/** The seeds that show the mistakes. They are tried first, so a change to the runs only costs time. */
const PINNED: Record<string, number> = {
  'counts copies': 17,
  'does not sync the rename': 14,
  'changes overlap': 17,
  'parses half a line': 25,
  'keeps a torn line': 24,
  'counts from 1': 30,
  'doubles the lease': 15,
  'figure-8': 16,
  'unsynced-vote': 4,
};

/** Returns null if no seed fails. The correct code must pass the seed that does. */
async function search(definition: Definition, env: object, count = 100): Promise<string[] | null> {
  const pinned = PINNED[Object.values(env)[0]] ?? 1;
  for (const seed of new Set([pinned, ...Array.from({ length: count }, (_, index) => index + 1)])) {
    const violated = await listViolated(definition, seed, env);
    if (violated.length === 0) continue;
    expect(await listViolated(definition, seed)).toEqual([]);
    return violated;
  }
  return null;
}

/** The documented election, in which any MISTAKE numbers the rounds of each process from 1. */
function writeCountingElection(): string {
  const source = readFileSync(new URL('programs/lease-election.mjs', import.meta.url), 'utf8');
  const id = 'id: process.env.MISTAKE ? ++rounds : Math.random()';
  return writeAdapter(`let rounds = 0;\n${source.replace('id: Math.random()', id)}`);
}

const RAFT = define('log', '../../../examples/own-raft/bugs.mjs');
const defineLineStore = (...assumes: 'writes whole sectors'[]): Definition =>
  define(
    'store',
    'programs/line-store.mjs',
    { servers: 1, assumes: ['fsync never fails', ...assumes] },
    { faults: { weights: { 'power-loss-at-write': 1 } }, duration: '600ms' },
  );

describe('the default search finds', () => {
  test.each<[string, string, Definition]>([
    [
      'counts copies',
      'linearizable',
      // Not product wording: it is the value of an option.
      define('store', 'programs/quorum-register.mjs', { assumes: ['keeps no state on disk'] }),
    ],
    ['does not sync the rename', 'election-safety', define('lock', 'programs/term-election.mjs')],
    [
      'changes overlap',
      'state-machine-safety',
      define('log', 'programs/operated-raft.mjs', { admin: ADMIN_KINDS }),
    ],
    ['parses half a line', 'no-exceptions', defineLineStore()],
    [
      'keeps a torn line',
      'atomicity',
      define('transactions', 'programs/log-coordinator.mjs', { isolation: 'strict-serializable' }),
    ],
  ])('the mistake "%s"', async (MISTAKE, property, definition) => {
    expect(await search(definition, { MISTAKE })).toContain(property);
  });

  test('a grant from before a restart that is taken for a new one', async () => {
    const entry = pathToFileURL(writeCountingElection()).href;
    const definition = define('lock', entry, { assumes: ['clocks are accurate'] });
    expect(await search(definition, { MISTAKE: 'counts from 1' })).toContain('single-leader');
  });

  test('a read lease that outlasts the election timeout', async () => {
    const definition = define('log', 'programs/lease-raft.mjs', {
      assumes: ['clocks are accurate'],
    });
    expect(await search(definition, { MISTAKE: 'doubles the lease' })).toContain('linearizable');
  });

  test.each([
    ['figure-8', 'state-machine-safety'],
    ['unsynced-vote', 'election-safety'],
  ])('the bug %s of the example Raft', async (BUG, property) => {
    expect(await search(RAFT, { BUG })).toContain(property);
  });
});

test('a store that writes whole sectors gets no append that is torn within one', async () => {
  const definition = defineLineStore('writes whole sectors');
  expect(await search(definition, { MISTAKE: 'parses half a line' }, 5)).toBeNull();
});

test('servers read different times at their start', async () => {
  const definition = define('lock', 'programs/clock-election.mjs', { servers: 5 }, { faults: [] });
  expect(listFailed(await runAdapter({ ...definition, duration: '1s' }))).toEqual([]);
});

test('a trigger sees the changes of files', async () => {
  const when = { disk: 'rename', file: 'state', node: 'n1', nth: 2 } as const;
  const faults = [{ when, kind: 'kill', target: 'n1', for: '10ms' }] as const;
  const { world } = await runAdapter(define('lock', 'programs/term-election.mjs', {}, { faults }));
  expect(world.simulation.hosts.slice(0, 3).map(({ boots }) => boots)).toEqual([2, 1, 1]);
});

test.each<[AdapterOptions['assumes'], RegExp]>([
  [['servers do not crash'], /^(kill|power-loss)/],
  [['does not call fsync'], /^power-loss/],
  // Not product wording: it is the value of an option.
  [['messages arrive in order and once'], /^late/],
])('the patterns respect the assumption %s', (assumes, kinds) => {
  const listKinds = (adapter: Partial<AdapterOptions>): string[] =>
    Array.from({ length: 60 }, (_, seed) =>
      generate({ adapter: { ...RAFT.adapter!, ...adapter } }, seed),
    )
      .flatMap(({ faults }) => faults.map(({ action }) => action.kind))
      .filter((kind) => kinds.test(kind));
  expect(listKinds({})).not.toEqual([]);
  expect(listKinds({ assumes })).toEqual([]);
});
