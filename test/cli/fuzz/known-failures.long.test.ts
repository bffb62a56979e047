import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { isAccepted, selectKnown } from '../../../src/search/index.ts';
import { withoutThreads, Workshop } from '../../e2e/cli.ts';

const LOCK = `
protocol: redlock
config: { ttl: 1s, hold: 100ms, check: none }
workload: { mix: { increment: 1 } }
duration: 4s
faults: [{ when: { mark: acquired, nth: 3 }, after: 50ms, kind: pause, target: holder, for: 2s }]
`;
const FENCED = '--set config.fence=quorum-max-writeback';

let shop: Workshop;
beforeEach(() => {
  shop = new Workshop(withoutThreads);
  shop.write('lock.yaml', LOCK);
});
afterEach(() => {
  shop.remove();
});

const cli = (line) => shop.cli(line.split(' '));
const fuzz = (flags) => cli(`fuzz --seeds 2 -j 0 --no-shrink --no-state --json ${flags}`);

it('JUnit fails every violated property, and passes none that was cut short', async () => {
  await fuzz('lock.yaml --set runToEnd=false --junit junit.xml');
  const xml = readFileSync(shop.path('junit.xml'), 'utf8');
  expect(xml).toMatch(/name="belief-within-grant"[^>]*>\s*<failure/);
  expect(xml).toMatch(/name="no-lost-update"[^>]*>\s*<skipped/);
});

it('a saved run is known with all its violations, and reveals the next failure', async () => {
  await fuzz('lock.yaml --set runToEnd=false');
  const { stdout } = await cli('corpus add last-failed --expect violated');
  expect(stdout).toContain('not accepted  mutual-exclusion-effect');
  const { buckets, knownFailures } = JSON.parse((await fuzz('lock.yaml --known corpus')).stdout);
  expect(knownFailures.map(({ property }) => property)).toEqual([
    'belief-within-grant',
    'mutual-exclusion-belief',
  ]);
  expect(buckets).toMatchObject([
    { property: 'mutual-exclusion-effect', afterKnown: 'mutual-exclusion-belief' },
  ]);
  expect((await cli(buckets[0].reproduce.replace('npx splitbrain ', ''))).code).toBe(1);
  await cli('corpus add last-failed --expect violated');
  expect((await fuzz('lock.yaml --known corpus')).code).toBe(0);
});

it('an accepted failure hides neither another scenario nor the loss of fencing', async () => {
  expect((await fuzz(`lock.yaml ${FENCED} --known corpus --accept`)).code).toBe(0);
  shop.write('other.yaml', LOCK);
  expect((await fuzz(`other.yaml ${FENCED} --known corpus`)).code).toBe(1);
  shop.write('shard.json', (await fuzz('lock.yaml --known corpus')).stdout);
  expect(await cli('merge shard.json')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('lock: no-lost-update'),
  });
});

it('a consequence that a fix removes is no longer accepted, although its cause remains', async () => {
  await fuzz('lock.yaml --known corpus --accept');
  shop.write('lock.yaml', LOCK.replace('check: none', 'check: none, fence: quorum-max-writeback'));
  const [entry] = JSON.parse(
    (await cli('corpus verify --update --effort 0.02 --json')).stdout,
  ).entries;
  expect(entry.status).toBe('still failing');
  expect(entry.gone.map(({ property }) => property)).toContain('no-lost-update');
  expect((await fuzz('lock.yaml --known corpus')).code).toBe(0);
  shop.write('lock.yaml', LOCK);
  expect((await fuzz('lock.yaml --known corpus')).code).toBe(1);
});

it.each([
  '--accept',
  '--known corpus --accept --bail',
  '--known corpus --accept --set runToEnd=false',
])('refuses %s', async (flags) => {
  expect((await fuzz(`lock.yaml ${flags}`)).code).toBe(64);
});

it('a standard suite decides a property that --set declares', async () => {
  const { stdout } = await fuzz(
    'raft --set bug=ack-before-sync --set properties.log-matching=holds',
  );
  expect(JSON.parse(stdout).properties['raft/log-matching']).toEqual({ holds: 2 });
});

it('a planted bug that fails whenever it acts can be accepted', async () => {
  const { stdout } = await fuzz(
    'raft --set bug=figure-8 --seeds 100009..100011 --known corpus --accept',
  );
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'passed', accepted: [{}] });
});

const STALE = { scenario: 's', property: 'linearizable', kind: 'stale read', place: {} };

it('a secondary violation is known in any kind, but not by itself', () => {
  const saved = [{ ...STALE, isSecondary: true }];
  expect(isAccepted({ ...saved[0], kind: 'lost write' }, saved)).toBe(true);
  expect(isAccepted(STALE, saved)).toBe(false);
  expect(isAccepted({ ...saved[0], kind: 'lost write' }, [STALE])).toBe(false);
});

it('a difference is known only if all its data is', () => {
  const differ = (...data) => ({ ...STALE, place: { route: 'POST /a', data } });
  expect(isAccepted(differ('a'), [differ('a', 'b')])).toBe(true);
  expect(isAccepted(differ('a', 'b'), [differ('a'), differ('b')])).toBe(true);
  expect(isAccepted(differ('a', 'b'), [differ('a')])).toBe(false);
});

it('the failure of a planted bug is known only while that bug is planted', () => {
  const known = [{ protocol: 'raft', bug: 'a+c', signature: '', violations: [STALE] }];
  const count = (bug) => selectKnown(known, { name: 's', protocol: 'raft', bug }).length;
  expect(['a', ['b', 'a'], 'b', undefined].map(count)).toEqual([1, 1, 0, 0]);
});
