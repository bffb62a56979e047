import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { withoutThreads, Workshop } from '../../e2e/cli.ts';

/** The kill makes the bug show, but only in some seeds. */
const RARE = `
name: rare
protocol: raft
bug: no-up-to-date-check
topology: { servers: 3, clients: 2 }
duration: 1s
liveness: none
workload: { mix: { read: 1, write: 2 }, keys: 1, think: [5ms, 20ms] }
faults:
  - { id: lag, at: 350ms, for: 120ms, kind: isolate, target: n2, mayMiss: true }
  - { id: kill, at: 470ms, for: 200ms, kind: kill, target: n1, mayMiss: true }
`;

/** The cancel decision is abandoned while n2 is cut off. */
const STUCK = `
name: stuck
protocol: tcc
bug: gives-up
topology: { servers: 3, clients: 1 }
duration: 8s
script: [{ id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }]
faults: [{ id: cut, at: 1ms, for: 7s, kind: isolate, target: n2 }]
`;

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop(withoutThreads);
  shop.write('rare.yaml', RARE);
  shop.write('stuck.yaml', STUCK);
});
afterAll(() => {
  shop.remove();
});

const cli = (line: string) => shop.cli(line.split(' '));
const readJson = async (line: string) => JSON.parse((await cli(`${line} --json`)).stdout);
const TABLE = /^ {2}(properties|operations|faults|marks) /gm;

describe('the summary of fuzz', () => {
  it('has the tables only with -v, and only then the checks that a built-in protocol skipped', async () => {
    const line = 'fuzz default-faults --seeds 2 -j 0 --no-state';
    const [short, long] = [(await cli(line)).stdout, (await cli(`${line} -v`)).stdout];
    expect(short.match(TABLE)).toBeNull();
    expect(long.match(TABLE)).toHaveLength(4);
    expect(short).toMatch(/^✓ default-faults +2 runs /);
    expect(short).not.toContain('terms-settle');
    expect(long).toContain('terms-settle');
  });

  it.each(['', ' --bail'])('has no coverage after a failure%s', async (flag) => {
    const line = `fuzz stuck.yaml --seeds 2 -j 0 --no-state --no-shrink --no-files${flag}`;
    const { stdout, stderr } = await shop.cli(line.split(' '), {
      env: { SPLITBRAIN_PROGRESS: '' },
    });
    expect(stdout).not.toMatch(/exercised|skipped|goal/);
    // Without shrinking, the summary follows at once if the failure ends the campaign.
    expect(stderr.includes('found:')).toBe(flag === '');
  });

  it.each(['', ' --bail'])('announces a failure once before it is shrunk%s', async (flag) => {
    const line = `fuzz stuck.yaml --seeds 2 -j 0 --no-state --shrink-runs 5 --json${flag}`;
    const { stdout, stderr } = await shop.cli(line.split(' '), {
      env: { SPLITBRAIN_PROGRESS: '' },
    });
    expect(stderr.match(/^found: stuck seed \d+: .+\n {2}.+\n {2}.* replay /gm)).toHaveLength(1);
    expect(JSON.parse(stdout)).toHaveProperty('shrunk.length', 1);
  });

  it('follows each failure with its shrunk form, whose command fails too', async () => {
    const { stdout } = await cli('fuzz stuck.yaml --seeds 1 -j 0 --no-state --shrink-runs 5');
    expect(stdout.match(/✗ stuck/g)).toHaveLength(1);
    const commands = [
      /Reproduce +npx splitbrain (.*)/.exec(stdout)![1]!,
      `replay ${/Written to +(.*)/.exec(stdout)![1]!}`,
    ];
    for (const command of commands) expect((await cli(command)).code).toBe(1);
  });

  it.each(['run stuck.yaml', 'fuzz stuck.yaml --seeds 1 -j 0 --no-state --no-shrink'])(
    "shows the servers' states for work that never ends: %s",
    async (line) => {
      expect((await cli(line)).stdout.match(/Final state of n\d/g)).toHaveLength(3);
    },
  );

  it('names an assumption that a run broke, and counts the runs of each scenario', async () => {
    const line = 'fuzz 3pc-partition --seeds 2 -j 0 --no-state --no-shrink --set require={}';
    const exempt = `${line} --set properties={} --set properties.agreement=may-fail`;
    const { exemptions } = await readJson(exempt);
    expect(exemptions).toContainEqual(
      expect.objectContaining({ scenario: '3pc-partition', property: 'agreement', runs: 2 }),
    );
    const { stdout } = await cli(`${exempt} -v`);
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain(exemptions[0].reason);
    expect(stdout).toMatch(/^ {2}\d of 2 runs/m);
  });

  it('rejects -v with --json', async () => {
    expect((await cli('fuzz showcase -v --json')).code).toBe(64);
  });
});

describe('fuzz --bail', () => {
  const FUZZ = 'fuzz rare.yaml --no-shrink --no-files';

  it('stops at the first failing seed, with any number of workers', async () => {
    const bail = (from: number, workers: number) =>
      readJson(`${FUZZ} --seeds ${from}..200 --no-state --bail -j ${workers}`);
    // Look for a range that starts with passing seeds, so that the workers race.
    let from = 1;
    let first = await bail(from, 0);
    while (first.seeds < 3) {
      from += first.seeds;
      first = await bail(from, 0);
    }
    expect(first).toMatchObject({ ended: 'bail', failed: 1, verdict: 'violated' });
    expect(first.buckets[0].seed).toBe(String(from + first.seeds - 1));
    const parallel = await bail(from, 3);
    expect(parallel.tally).toEqual(first.tally);
  });

  it('stays stopped when resumed, and continues without the flag', async () => {
    const line = `${FUZZ} --seeds 12 -j 0 --state bail.jsonl`;
    const { seeds } = await readJson(`${line} --bail`);
    expect(await readJson(`${line} --bail --resume`)).toMatchObject({ ended: 'bail', seeds });
    const rest = await readJson(`${line} --resume`);
    expect(rest).toMatchObject({ ended: 'complete', resumedSeeds: seeds });
    expect(rest.tally).toEqual((await readJson(line)).tally);
  });

  it('stops a shard, which merge reports as unfinished', async () => {
    const { stdout } = await cli(`${FUZZ} --seeds 400 -j 0 --no-state --bail --shard 1/2 --json`);
    shop.write('shard.json', stdout);
    expect(await readJson('merge shard.json')).toMatchObject({
      verdict: 'violated',
      unfinished: ['shard.json'],
    });
  });

  it('does not report an expected violation as missing, because a later seed may have it', async () => {
    const line = 'fuzz stuck.yaml --seeds 3 -j 0 --no-state --no-shrink --bail';
    const { reasons } = await readJson(`${line} --set properties.conservation=violated`);
    expect(reasons.join()).not.toContain('conservation');
  });
});

it.each([
  [
    'violations that its settings allow',
    `protocol: saga
config: { undo: image, globalLocks: false, stock: 3 }
properties: { undo-finds-its-image: may-fail, every-saga-ends: may-fail }
workload: { mix: { order: 1, transfer: 1 }, keys: 1, think: [1ms, 5ms] }`,
  ],
  [
    'faults that it does not claim to survive',
    `protocol: redlock
network: { latency: 5ms }
properties: { validity-at-return: may-fail }
script: [{ at: 100ms, client: c1, do: increment, key: x }]
faults: [{ at: 107ms, kind: clock-step, target: [n1, n2], by: 2s }]`,
  ],
])('the summary says that runs had %s', async (cause, lines) => {
  shop.write(
    'excused.yaml',
    `name: excused\ntopology: { servers: 4, clients: 4 }\nduration: 1s\n${lines}`,
  );
  const { stdout } = await cli('fuzz excused.yaml --seeds 2');
  expect(stdout).toContain(` had ${cause}`);
});
