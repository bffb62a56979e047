import { describe, expect, test } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import {
  simulation,
  type SimulationDefinition,
} from '../../../src/services/define/define-simulation.ts';
import {
  getOutcome,
  runScenarioAsync,
  SetupError,
  type RunResult,
} from '../../../src/scenario/index.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { type AdapterOptions } from '../../../src/services/adapters/options.ts';
import { compileDocument, type ScenarioDocument } from '../../../src/search/documents/document.ts';
import { replayStory, toFailedRun } from '../../../src/report/replay-story.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { factText } from '../../../src/util/index.ts';

const createAdapter = (variant: string): AdapterOptions => ({
  contract: 'lock',
  entry: new URL('programs/lease-lock.mjs', import.meta.url),
  timeout: '1s',
  env: { VARIANT: variant },
});

async function runLock(
  variant: string,
  kind: 'pause' | 'kill' | 'isolate',
  {
    seed = '1',
    properties = {},
    ...rest
  }: Partial<SimulationDefinition> & Pick<ScenarioDocument, 'properties'> = {},
): Promise<RunResult> {
  const { scenario, protocol } = simulation({
    name: 'test',
    services: { cache: redis() },
    adapter: createAdapter(variant),
    duration: '6s',
    faults: [{ at: '1ms', kind, target: 'holder', for: '4500ms' }],
    ...rest,
  });
  await waitForServices();
  const document = { ...scenario, properties };
  const compiled = compileDocument({ document, file: 'test', protocols: { test: protocol } });
  return (await runScenarioAsync(compiled, { seed: String(seed) }, () => true))!;
}

const listViolated = ({ properties }: RunResult): string[] =>
  properties.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);

describe('the contract lock', () => {
  test('explains two holders by their grants and the commands of the server', async () => {
    const result = await runLock('never notices', 'pause', { runToEnd: false });
    const { steps } = await onNextMacrotask(() => replayStory(toFailedRun(result, { seed: '1' })));
    const [first, second] = result.world.lockTimeline()!.holds.slice(-2);
    const cited = steps.filter(({ rank }) => rank < 8);
    expect(cited.map(({ timeUs }) => timeUs)).toEqual(
      expect.arrayContaining([first.fromUs, second.fromUs]),
    );
    expect(cited.map(({ text }) => factText(text)).join('\n')).toMatch(
      /EVAL .* from c\d.*sets x[^]*expires key x[^]*sets x/,
    );
    expect(steps.map(({ text }) => factText(text)).join('\n')).not.toMatch(/ACK|SYN|FIN|RST|timer/);
  });

  test.each(['pause', 'kill'] as const)(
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
    const { properties, world } = await runLock('token only', 'pause');
    expect(getOutcome(properties)).toBe('passed');
    expect(world.lockTimeline()!.writes.map(({ outcome }) => outcome)).toContain('refused');
  });

  test.each([
    ['mutual-exclusion-belief', 'never notices', 'pause'],
    ['token-monotone', 'equal tokens', 'pause'],
    ['liveness', 'release fails', 'kill'],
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
    const expected = Object.fromEntries(names.map((name) => [name, 'violated'] as const));
    const result = await runLock('never notices', 'pause', { properties: expected });
    expect(listViolated(result)).toEqual(expect.arrayContaining(names));
  });

  test.each([
    ['no withLock', '`withLock`'],
    ['not awaited', 'withLock()'],
    ['release typo', 'lease.unlock'],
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

  test('needs a server', async () => {
    await expect(runLock('correct', 'kill', { services: {}, faults: [] })).rejects.toThrow(
      'services',
    );
  });
});
