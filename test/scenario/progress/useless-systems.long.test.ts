// The test of the checks: every suite and contract, against every way to be safe by doing nothing.
import { readFileSync } from 'node:fs';

import { describe, expect, test } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import { simulation } from '../../../src/scenario/define/define-simulation.ts';
import { PROTOCOLS, runScenarioAsync, waitForServices } from '../../../src/scenario/index.ts';
import { compileDocument, readSubject } from '../../../src/search/documents/document.ts';
import { applySwarm } from '../../../src/search/strategies/swarm.ts';
import { listViolated, writeAdapter } from '../adapters/operations.ts';
import { WRAPPERS } from './useless-protocols.ts';
import { sampleTests } from '../../support/sample-tests.ts';

sampleTests();

/** The property that each way violates, unless a row says otherwise. */
const WAYS = {
  'stops writing after a restart': 'liveness',
  'stops writing after a timeout': 'liveness',
  'refuses everything under contention': 'liveness',
  'needs every server': 'liveness',
  'has one possible leader': 'liveness',
  'never replicates': 'logs-converge',
  'never finishes': 'liveness',
  'retries without a pause': 'traffic-bounded',
};

const UNREPLICATED = {
  'needs every server': { doesNotApply: 'each account is on one server, so none may stay down' },
  'has one possible leader': { doesNotApply: 'coordinators are not elected' },
  'never replicates': { doesNotApply: 'accounts have one replica' },
};
const LEADERLESS = {
  'has one possible leader': { doesNotApply: 'the servers are independent' },
  'never replicates': {
    doesNotApply: 'the client writes each copy, and too few break mutual exclusion',
  },
};

const suite = (name: string) => (way: string) => {
  const file = `scenarios/core/${name}.yaml`;
  const { document } = readSubject(readFileSync(file, 'utf8'), file);
  const base = PROTOCOLS[document.protocol];
  return { document, file, protocols: { [base.name]: { ...base, ...WRAPPERS[way](base) } } };
};

const contract =
  (name, exported: string, adapter = {}, options = {}) =>
  (way: string) => {
    const source = new URL('useless-adapters.mjs', import.meta.url).href;
    const entry = writeAdapter(`export { ${name} as ${exported} } from '${source}';`);
    const { scenario, protocol } = simulation({
      name: 'own',
      adapter: { contract: name, entry, timeout: '300ms', env: { WAY: way }, ...adapter },
      duration: '2s',
      ...options,
    });
    return { document: scenario, file: 'own.mjs', protocols: { own: protocol } };
  };

const ROWS = [
  ['the suite raft', suite('raft'), {}],
  ['the suite redlock', suite('redlock'), LEADERLESS],
  ['the suite zookeeper', suite('zookeeper'), {}],
  ['the suite 2pc', suite('2pc'), UNREPLICATED],
  ['the suite tcc', suite('tcc'), UNREPLICATED],
  ['the contract log', contract('log', 'server', { servers: 3 }), {}],
  [
    'the contract store',
    contract(
      'store',
      'server',
      { servers: 3, quorum: 'majority', assumes: ['does not call fsync'] },
      { consistency: [] },
    ),
    { 'never replicates': 'quiescent-convergence' },
  ],
  [
    'the contract lock',
    contract(
      'lock',
      'client',
      { timeout: '1s', quorum: 'majority', assumes: ['clocks are accurate'] },
      { services: { cache: [redis({ persistence: 'always' }), 3] }, clients: 2, duration: '4s' },
    ),
    LEADERLESS,
  ],
  [
    'the contract transactions',
    contract('transactions', 'coordinator', { servers: 3, isolation: 'strict-serializable' }),
    UNREPLICATED,
  ],
] as const;

/** Returns the violations of the first run that violates `wanted`, or else all that occurred. */
async function search(subject, seeds: number, wanted?: string): Promise<string[]> {
  await waitForServices();
  const others = new Set<string>();
  for (let number = 1; number <= seeds; number += 1) {
    const seed = String(number);
    const scenario = compileDocument({ ...subject, document: applySwarm(subject, seed, false) });
    const violated = listViolated(await runScenarioAsync(scenario, { seed }, () => true));
    if (violated.includes(wanted)) return violated;
    for (const name of violated) others.add(`${name} (seed ${seed})`);
  }
  return [...others];
}

describe.each(ROWS)('%s', (row, create, exceptions) => {
  const isSuite = row.startsWith('the suite');
  const cells = Object.entries({ ...WAYS, ...exceptions }).filter(
    ([, cell]) => typeof cell === 'string',
  );

  test.each(cells)('fails a system that %s, with %s', async (way, property) => {
    expect(await search(create(way), isSuite ? 100 : 40, property)).toContain(property);
  });

  test('passes a slow but correct system', async () => {
    expect(await search(create('is slow'), isSuite ? 10 : 4)).toEqual([]);
  });
});
