import { describe, expect, test } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import type { SimulationDefinition } from '../../../src/services/define/define-simulation.ts';
import { runServices } from '../define/run-services.ts';

type Faults = SimulationDefinition['faults'];
const KILL: Faults = [{ at: '300ms', kind: 'kill', target: 'client1' }];

/** Client n records its one operation after n - 1 seconds, and then stays alive. */
async function checkOperations(
  model: 'mutex' | 'lock' | undefined,
  operations: string[],
  faults: Faults,
  staysAlive = true,
) {
  const { properties } = await runServices({
    services: { cache: redis() },
    clients: operations.length,
    async client({ id, record, wait }) {
      await wait(id * 1000);
      record(operations[id]!, 'job').ok();
      if (staysAlive) await wait('10s');
    },
    ...(model && { model }),
    faults,
  });
  return properties.find(({ name }) => name === 'linearizable')!.verdict;
}

describe.each(['mutex', 'lock', undefined] as const)('the model %s', (model) => {
  const TWO = ['acquire', 'acquire'];

  test('lets a client acquire the lock of a dead holder', async () => {
    expect(await checkOperations(model, TWO, KILL)).toBe('holds');
  });

  test.each<[string, string[], Faults, boolean?]>([
    ['before the crash', TWO, [{ at: '1500ms', kind: 'kill', target: 'client1' }]],
    ['during a pause', TWO, [{ at: '300ms', kind: 'pause', target: 'client1' }]],
    ['after the first client has returned', TWO, [], false],
    ['after a takeover', [...TWO, 'acquire'], KILL],
  ])('reports a second holder %s', async (_when, operations, faults, staysAlive) => {
    expect(await checkOperations(model, operations, faults, staysAlive)).toBe('violated');
  });
});

test("a dead holder's mutex is released only once", async () => {
  const operations = ['acquire', 'release', 'acquire'];
  expect(await checkOperations('mutex', operations, KILL)).toBe('holds');
  expect(await checkOperations('mutex', [...operations, 'acquire'], KILL)).toBe('violated');
});
