// The test of the checks: suites and contracts, against some ways to be safe by doing nothing.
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

/** A way, a seed that exposes it, and the property that it violates if that is not `liveness`. */
type Way = readonly [way: string, seed: number, property?: string];

const ROWS: [string, (way: string) => object, Way[]][] = [
  ['the suite raft', suite('raft'), [['never replicates', 1, 'no-needless-wait']]],
  ['the suite redlock', suite('redlock'), [['needs every server', 73]]],
  ['the suite zookeeper', suite('zookeeper'), [['never replicates', 2, 'logs-converge']]],
  [
    'the suite 2pc',
    suite('2pc'),
    [
      ['stops writing after a restart', 1],
      ['refuses everything under contention', 1],
    ],
  ],
  [
    'the suite tcc',
    suite('tcc'),
    [
      ['never finishes', 1],
      ['retries without a pause', 8, 'traffic-bounded'],
    ],
  ],
  [
    'the contract store',
    contract(
      'store',
      'server',
      { servers: 3, quorum: 'majority', assumes: ['does not call fsync'] },
      { consistency: [] },
    ),
    [
      ['has one possible leader', 16],
      ['never replicates', 8, 'quiescent-convergence'],
    ],
  ],
  [
    'the contract lock',
    contract(
      'lock',
      'client',
      { timeout: '1s', quorum: 'majority', assumes: ['clocks are accurate'] },
      { services: { cache: [redis({ persistence: 'always' }), 3] }, clients: 2, duration: '4s' },
    ),
    [['stops writing after a timeout', 1]],
  ],
  [
    'the contract transactions',
    contract('transactions', 'coordinator', { servers: 3, isolation: 'strict-serializable' }),
    [['never finishes', 1]],
  ],
];

async function listViolations(subject, number: number): Promise<string[]> {
  await waitForServices();
  const seed = String(number);
  const scenario = compileDocument({ ...subject, document: applySwarm(subject, seed, false) });
  return listViolated(await runScenarioAsync(scenario, { seed }, () => true));
}

describe.each(ROWS)('%s', (_, create, ways) => {
  test.for(ways)('fails a system that %s', async ([way, pinned, property = 'liveness']) => {
    const subject = create(way);
    // With the other seeds, a change to the runs only costs time.
    const seeds = [pinned, ...Array.from({ length: 60 }, (_, at) => at + 1)];
    let violated: string[] = [];
    for (const seed of new Set(seeds)) {
      violated = await listViolations(subject, seed);
      if (violated.includes(property)) break;
    }
    expect(violated).toContain(property);
  });

  test('passes a slow but correct system', async () => {
    expect(await listViolations(create('is slow'), 1)).toEqual([]);
  });
});
