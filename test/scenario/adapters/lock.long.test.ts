import { describe, expect, test } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import {
  simulation,
  type SimulationDefinition,
} from '../../../src/scenario/define/define-simulation.ts';
import {
  getOutcome,
  SetupError,
  type AdapterOptions,
  type RunResult,
} from '../../../src/scenario/index.ts';
import { runServices } from '../run-services.ts';

const createAdapter = (variant: string): AdapterOptions => ({
  contract: 'lock',
  entry: new URL('programs/lease-lock.mjs', import.meta.url),
  timeout: '1s',
  env: { VARIANT: variant },
});

const runLock = (
  variant: string,
  kind: 'pause' | 'kill' | 'isolate' = 'pause',
  rest: Partial<SimulationDefinition> = {},
  stopAtViolation = true,
) =>
  runServices(
    {
      services: { cache: redis() },
      adapter: createAdapter(variant),
      duration: '6s',
      faults: [{ at: '1ms', kind, target: 'holder', for: '4500ms' }],
      ...rest,
    },
    { stopAtViolation },
  );

const listViolated = ({ properties }: RunResult): string[] =>
  properties.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);

describe('the contract lock', () => {
  test.each(['pause', 'kill', 'isolate'] as const)(
    'passes a correct lease under %s of its holder',
    async (kind) => {
      const { properties, world } = await runLock('correct', kind);
      expect(getOutcome(properties)).toBe('passed');
      const [first, second] = world.lockTimeline()!.holds;
      expect(second!.fromUs - first!.fromUs).toBeGreaterThan(900_000);
      expect(second!.fromUs).toBeLessThan(4_500_000);
      expect(first!.beliefEndUs).toBeLessThanOrEqual(second!.fromUs);
    },
  );

  test('lets fenced holds overlap, and rejects the stale write', async () => {
    const { properties, world } = await runLock('token only');
    expect(getOutcome(properties)).toBe('passed');
    expect(world.lockTimeline()!.writes.map(({ outcome }) => outcome)).toContain('refused');
  });

  test.each([
    ['mutual-exclusion-belief', 'never notices', 'pause'],
    ['token-monotone', 'equal tokens', 'pause'],
    ['token-monotone', 'falling tokens', 'pause'],
    ['liveness', 'no expiry', 'kill'],
  ] as const)('reports %s for "%s"', async (property, variant, kind) => {
    expect(listViolated(await runLock(variant, kind, { liveness: '3s' }))).toContain(property);
  });

  test('reports the lost update of a second holder', async () => {
    const names = [
      'mutual-exclusion-belief',
      'mutual-exclusion-effect',
      'no-lost-update',
      'linearizable',
    ];
    const result = await runLock('never notices', 'pause', {}, false);
    expect(listViolated(result)).toEqual(expect.arrayContaining(names));
  });

  test.each([
    ['no withLock', '`withLock`'],
    ['not awaited', 'withLock()'],
    ['twice', 'work()'],
    ['signal', 'work()'],
    ['misspelled', '`isValid`'],
    ['boolean isHeld', '`isHeld`'],
    ['async isHeld', 'isHeld()'],
    ['missing token', '`token`'],
  ])('names the function for the mistake "%s"', async (variant, member) => {
    const run = runLock(variant, 'pause', { faults: [] });
    await expect(run).rejects.toThrow(SetupError);
    await expect(run).rejects.toThrow(member);
  });

  test('draws an outage of the holder that outlasts its lease', async () => {
    const faults = { weights: { 'long-isolate-client': 1 } };
    const result = await runLock('never notices', 'isolate', { faults }, false);
    const outage = result.world.faults.reports().find(({ id }) => id === 'long-holder');
    expect(outage?.startUs).toBeGreaterThan(0);
    expect(listViolated(result)).toContain('mutual-exclusion-belief');
  });

  test('needs a server', () => {
    expect(() => simulation({ name: 'test', adapter: createAdapter('correct') })).toThrow(
      'services',
    );
  });
});
