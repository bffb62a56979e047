import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { type RedisFindings } from './redis-findings.ts';
import { getSimulatedFindings, GOLDEN } from './simulated-findings.ts';

const recorded = (): RedisFindings => JSON.parse(readFileSync(GOLDEN, 'utf8')) as RedisFindings;

it('a plain SET and SET XX clear the TTL, so PTTL returns -1', async () => {
  expect(recorded().pttlAfterSet).toEqual([-1, -1]);
  expect((await getSimulatedFindings()).pttlAfterSet).toEqual(recorded().pttlAfterSet);
});

it('SIGKILL loses a key without an append-only file, but not with everysec, because the page cache survives', async () => {
  expect(recorded().afterKill).toEqual({ off: null, everysec: 'v', always: 'v' });
  expect((await getSimulatedFindings()).afterKill).toEqual(recorded().afterKill);
});

it('the TTL keeps running while the server is down', async () => {
  expect(recorded().elapsedWhileDown).toBe(true);
  expect((await getSimulatedFindings()).elapsedWhileDown).toBe(true);
});

it('a key exists until its TTL expires and is gone right after', async () => {
  expect(recorded().aroundDeadline).toEqual(['v', null]);
  expect((await getSimulatedFindings()).aroundDeadline).toEqual(recorded().aroundDeadline);
});

it('EVALSHA returns NOSCRIPT until the script is loaded, and again after a restart', async () => {
  expect((await getSimulatedFindings()).evalsha).toEqual(recorded().evalsha);
});
