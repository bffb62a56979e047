// The test of the checks: every suite and contract, against every way to be safe by doing nothing.
import { readFileSync } from 'node:fs';

import { describe, expect, test } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { PROTOCOLS, runScenarioAsync } from '../../../src/scenario/index.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { compileDocument, readSubject } from '../../../src/search/documents/document.ts';
import { applySwarm } from '../../../src/search/strategies/swarm.ts';
import { listViolated, writeAdapter } from '../adapters/operations.ts';
import { WRAPPERS } from '../../scenario/progress/useless-protocols.ts';
import { listSeeds } from '../../support/seeds.ts';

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
  ['the suite raft', suite('raft'), { 'never replicates': 'no-needless-wait' }],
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

/** A seed that exposes a way, if 1 does not. It is tried first, so a change to the runs only costs time. */
const FAILING_SEEDS: Record<string, Record<string, number>> = {
  'the suite raft': {
    'needs every server': 17,
    'has one possible leader': 20,
    'retries without a pause': 5,
  },
  'the suite redlock': {
    'stops writing after a restart': 2,
    'needs every server': 73,
    'retries without a pause': 5,
  },
  'the suite zookeeper': {
    'stops writing after a timeout': 15,
    'refuses everything under contention': 4,
    'needs every server': 40,
    'has one possible leader': 14,
    'never replicates': 2,
    'retries without a pause': 11,
  },
  'the suite 2pc': {
    'stops writing after a timeout': 2,
    'retries without a pause': 8,
  },
  'the suite tcc': {
    'stops writing after a timeout': 3,
    'retries without a pause': 8,
  },
  'the contract log': {
    'stops writing after a restart': 2,
    'refuses everything under contention': 7,
    'never replicates': 5,
  },
  'the contract store': {
    'refuses everything under contention': 3,
    'has one possible leader': 16,
    'never replicates': 8,
  },
  'the contract lock': {
    'stops writing after a restart': 9,
    'refuses everything under contention': 7,
    'retries without a pause': 2,
  },
  'the contract transactions': {
    'refuses everything under contention': 4,
  },
};

async function listViolations(subject, number: number): Promise<string[]> {
  await waitForServices();
  const seed = String(number);
  const scenario = compileDocument({ ...subject, document: applySwarm(subject, seed, false) });
  return listViolated(await runScenarioAsync(scenario, { seed }, () => true));
}

describe.each(ROWS)('%s', (row, create, exceptions) => {
  const isSuite = row.startsWith('the suite');
  const cells = Object.entries({ ...WAYS, ...exceptions }).filter(
    ([, cell]) => typeof cell === 'string',
  );

  test.each(cells)('fails a system that %s, with %s', async (way, property) => {
    const subject = create(way);
    const seeds = [FAILING_SEEDS[row]![way] ?? 1, ...Array.from({ length: 60 }, (_, at) => at + 1)];
    let violated: string[] = [];
    for (const seed of new Set(seeds)) {
      violated = await listViolations(subject, seed);
      if (violated.includes(property)) break;
    }
    expect(violated).toContain(property);
  });

  test('passes a slow but correct system', async () => {
    const subject = create('is slow');
    for (const seed of listSeeds(2))
      expect(await listViolations(subject, seed), `seed ${seed}`).toEqual([]);
  });
});
