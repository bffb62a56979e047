import { describe, expect, it } from 'vitest';

import { writeScenario } from '../../../src/search/documents/write-scenario.ts';
import { createCampaignTest } from '../../../src/services/testing/campaign-test.ts';
import {
  runTestCampaign,
  type CampaignTestOptions,
} from '../../../src/services/testing/check-campaign.ts';
import { formatCampaignFailure } from '../../../src/services/testing/test-failure.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { matchMessage } from '../../message.ts';
import { toy } from '../../scenario/toy-protocol.ts';
import { NEMESIS, toySubject } from '../../search/toy-subject.ts';

const text = (...lines: readonly string[]) => writeScenario(toySubject(lines).document);
const OPTIONS: CampaignTestOptions = { protocols: { toy }, seeds: '5' };

interface Registered {
  readonly name: string;
  readonly body: () => Promise<void>;
  readonly timeoutMs: number;
}

function register(
  scenario: string | URL,
  options: CampaignTestOptions,
  env: Record<string, string>,
): Registered {
  let registered: Registered | null = null;
  const campaign = createCampaignTest(
    (name, body, timeoutMs) => (registered = { name, body, timeoutMs }),
    (failed) => formatCampaignFailure(failed, (name) => `run ${JSON.stringify(name)}`),
    env,
  );
  campaign('a test', scenario, { ...OPTIONS, ...options });
  return registered!;
}

/** Runs a campaign test and returns its error, or null if it passed. */
function outcome(
  scenario: string | URL,
  options: CampaignTestOptions = {},
  env: Record<string, string> = { CI: 'true' },
): Promise<Error | null> {
  return register(scenario, options, env)
    .body()
    .then(
      () => null,
      (error: unknown) => error as Error,
    );
}

describe('campaign in a test', () => {
  it('passes when every seed does', async () => {
    expect(await outcome(text('faults: none'))).toBeNull();
  });

  it('overrides keys of a services file', async () => {
    const orders = new URL('../../../examples/orders.yaml', import.meta.url);
    const run = (change: NonNullable<CampaignTestOptions['change']>): Promise<Error | null> =>
      outcome(orders, { protocols: PROTOCOLS, seeds: '7', shrink: false, change });
    expect(await run({ faults: [] })).toBeNull();
    expect((await run({ clients: { entry: './gone.js' } }))?.message).toEqual(
      matchMessage('orders.yaml', 'clients.entry'),
    );
  });

  it('fails with the violation, the shrunk run, the required faults and the replay command', async () => {
    const error = await outcome(text('bug: stale', NEMESIS));
    const lines = error!.message.split('\n');
    expect(lines[0]).toMatch(/^✗ toy-run › linearizable {3}seed \d {3}/);
    expect(error!.message).toContain('no valid order');
    expect(error!.message).toEqual(matchMessage(/faults \d+ -> 0/));
    expect(error!.message).toEqual(matchMessage('linearizable:', '5 runs', /seed \d/));
    expect(error!.message).toMatch(/\n {2}Reproduce {3}SPLITBRAIN_SEED=\d run "a test"$/);
    for (const line of lines.slice(0, 40)) expect(line.length).toBeLessThanOrEqual(100);
  });

  it('fails at the line that declares the test', async () => {
    const error = await outcome(text('bug: stale'), { shrink: false });
    expect(error!.stack!.split('\n    at ')[1]).toContain('campaign-test.long.test.ts');
  });

  it('fails if a property was never exercised', async () => {
    const error = await outcome(text('properties: { linearizable: violated }'));
    expect(error!.message).toEqual(matchMessage('linearizable', 'violated'));
  });

  it('overrides keys of the scenario for one test only', async () => {
    expect(await outcome(text(), { change: { bug: 'counts' }, shrink: false })).toMatchObject({
      message: expect.stringContaining('took write number 6; five are allowed') as string,
    });
  });

  it('runs only the pinned seeds in CI, adds new ones elsewhere, and lets the environment override both', async () => {
    const options = { ...OPTIONS, freshSeeds: 3 };
    const runs = async (env: Record<string, string>): Promise<number> =>
      (await runTestCampaign(toySubject(), options, env)).tally.runs;
    expect(await runs({ CI: 'true' })).toBe(5);
    expect(await runs({})).toBe(8);
    expect(await runs({ SPLITBRAIN_SEED: '77' })).toBe(1);
    expect(await runs({ SPLITBRAIN_SEEDS: '1..12' })).toBe(12);
  });

  it("stops before the runner's timeout and reports how few seeds ran", async () => {
    const { body, timeoutMs } = register(
      text('faults: none'),
      { seeds: 1_000_000, timeoutMs: 700 },
      { CI: 'true' },
    );
    expect(timeoutMs).toBe(700);
    const startMs = performance.now();
    await expect(body()).rejects.toThrow(matchMessage(/^\? INCOMPLETE/, 1000000));
    // Seeds may use 60% of the timeout, and a busy machine can add delays.
    expect(performance.now() - startMs).toBeLessThan(10 * timeoutMs);
  });
});
