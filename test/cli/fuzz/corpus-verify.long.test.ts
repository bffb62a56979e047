import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { withoutThreads, Workshop } from '../../e2e/cli.ts';

const READS = `protocol: raft
config: { reads: leaderLocal }
topology: { servers: 3, clients: 2 }
duration: 3s
faults:
  - { at: 1s, kind: partition, groups: [[leader, c2], rest], for: 2s }
script:
  - { at: 500ms, client: c2, do: write, value: 1 }
  - { at: 1500ms, client: c1, do: write, value: 2 }
  - { at: 2800ms, client: c2, do: read }
`;
const VOTES = `protocol: raft
bug: no-up-to-date-check
topology: { servers: 3, clients: 1 }
duration: 2s
faults:
  - { at: 0s, kind: isolate, target: n3, for: 1s }
  - { at: 1001ms, kind: fire-timer, target: n3, timer: election }
`;

let shop: Workshop;
beforeEach(() => {
  shop = new Workshop(withoutThreads);
  shop.write('reads.yaml', READS);
});
afterEach(() => {
  shop.remove();
});
const cli = (line: string) => shop.cli(line.split(' '));
const read = (file: string) => readFileSync(shop.path(file), 'utf8');
const readEntry = (name: string) => JSON.parse(read(`corpus/${name}.expect.json`));
const verify = async (flags = '') =>
  JSON.parse((await cli(`corpus verify --json${flags}`)).stdout).entries[0];

it('is inconclusive if the only entry lacks its .expect.json', async () => {
  mkdirSync(shop.path('corpus'));
  shop.write('corpus/lone.yaml', READS);
  const named = expect.stringContaining('lone.yaml');
  expect(await cli('corpus verify')).toMatchObject({ code: 2, stdout: named });
  expect(await cli('corpus list')).toMatchObject({ code: 4, stderr: named });
});

it('keeps the origin through shrunk files, and finds a bug that the saved run misses', async () => {
  shop.write('votes.yaml', VOTES);
  await cli('shrink votes.yaml --set duration=3s --runs 10 -o first.yaml');
  rmSync(shop.path('.splitbrain'), { recursive: true });
  await cli('shrink first.yaml --runs 2 -o out/second.yaml');
  await cli('run out/second.yaml');
  await cli('corpus add last-failed --name bug');
  const entry = readEntry('bug');
  expect(entry).toMatchObject({
    source: { file: '../votes.yaml', set: ['duration=3s'], settings: { duration: '2s' } },
    original: { duration: '3s' },
  });
  expect(entry.violations[0]).toMatchObject({ scenario: 'votes' });
  // This run ends just before its violation.
  shop.write('corpus/bug.yaml', `${VOTES.replace('2s', '1002ms')}liveness: none`);
  const { reproduce, ...verdict } = await verify();
  expect(verdict).toMatchObject({ status: 'still failing', failedIn: 'original' });
  expect((await cli(reproduce.replace('npx splitbrain ', ''))).code).toBe(1);
  shop.write('corpus/bug.expect.json', JSON.stringify({ ...entry, original: undefined }));
  expect(await verify()).toMatchObject({
    status: 'still failing',
    failedIn: expect.stringMatching(/timing|seed/),
  });
  expect(JSON.parse((await cli('corpus prune --json')).stdout).removed).toEqual([]);
});

it('gives another run a free name, and prints a command that replays the saved run', async () => {
  for (const seed of [1, 2, 1]) await cli(`corpus add reads.yaml --seed ${seed}`);
  const { entries } = JSON.parse((await cli('corpus list --json')).stdout);
  expect(entries).toMatchObject([{ name: 'reads-2' }, { name: 'reads' }]);
  expect((await cli((await verify()).reproduce.replace('npx splitbrain ', ''))).code).toBe(1);
});
