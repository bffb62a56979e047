import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';

import { ALLOWANCES, checkBudget, sumWork } from './budget.ts';

const FILE = 'test/bundled/declared.long.test.ts';

it('fails a file that exceeds any count, unless its allowance covers that count', () => {
  const work = sumWork('events 500000\nprocesses 1\nevents 500000\n');
  expect(work).toEqual({ events: 1_000_000, programs: 0, processes: 1 });
  expect(() => checkBudget('test/message.test.ts', work)).toThrow('1000000 events');
  expect(() => checkBudget(FILE, work)).not.toThrow();
  expect(() => checkBudget(FILE, { ...work, programs: 999 })).toThrow('999 programs');
});

it('allows more only to a few files, which exist', () => {
  const files = Object.keys(ALLOWANCES);
  expect(files.filter((file) => !existsSync(`test/${file}`))).toEqual([]);
  expect(files.length).toBeLessThanOrEqual(20);
});
