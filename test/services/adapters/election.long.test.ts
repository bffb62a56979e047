import { describe, expect, test } from 'vitest';

import type { SimulationDefinition } from '../../../src/services/define/define-simulation.ts';
import type { AdapterOptions } from '../../../src/services/adapters/options.ts';
import type { RunResult } from '../../../src/scenario/index.ts';
import { listFailed, runAdapter } from './run-adapter.ts';

const entry = new URL('programs/elections.mjs', import.meta.url);
const OVERLAP = { exclusive: false };

const run = (
  VARIANT: string,
  adapter: Partial<AdapterOptions> = {},
  rest: Partial<SimulationDefinition> = {},
): Promise<RunResult> =>
  runAdapter({
    adapter: { contract: 'lock', entry, timeout: '300ms', env: { VARIANT }, ...adapter },
    clients: 1,
    duration: '2500ms',
    liveness: '2s',
    faults: [{ at: '1s', kind: 'isolate', target: 'leader', for: '1400ms' }],
    ...rest,
  });

describe('an election among peers', () => {
  test.each([
    ['lease', {}, []],
    ['terms', {}, []],
    ['bully', OVERLAP, []],
    ['bully', {}, ['single-leader']],
    ['never steps down', OVERLAP, ['leaders-converge']],
    ['one term', {}, ['election-safety']],
  ])('"%s" with %o violates %o', async (variant, adapter, violated) => {
    expect(listFailed(await run(variant, adapter))).toEqual(violated);
  });

  test('allows a lease to expire while its holder is paused', async () => {
    const faults = [{ at: '1s', kind: 'pause', target: 'leader', for: '1400ms' } as const];
    expect(listFailed(await run('lease', {}, { faults }))).toEqual([]);
  });

  test.each([
    ['bully', []],
    ['never elects again', ['liveness']],
  ])('"%s" violates %o if its leader stays away', async (variant, violated) => {
    const liveness = { within: '2s', heal: ['n1', 'n2'], left: { n3: 'paused' as const } };
    expect(listFailed(await run(variant, OVERLAP, { liveness }))).toEqual(violated);
  });

  test.each([
    ['async isLeader', {}, 'isLeader()'],
    ['terms', { exclusive: true }, '`isLeader`'],
    ['lease', { renews: true }, 'adapter.renews'],
  ])('rejects "%s" with %o', async (variant, adapter, name) => {
    await expect(run(variant, adapter)).rejects.toThrow(name);
  });
});
