import { expect } from 'vitest';

import { dropTornTail, ProcessExit, type Disk, type NodeEnv } from '../../src/sim/index.ts';
import { enumerateCrashes, type Subject } from './crash-enumeration.ts';

/** A subject that stores the numbers 1, 2, 3 and so on. */
export type Counter = Subject<{ acknowledged: number }>;

export function checkNumbers(
  numbers: readonly number[],
  { acknowledged }: Counter['model'],
): number {
  if (numbers.some((number, index) => number !== index + 1))
    throw new Error('a gap or a duplicate');
  if (numbers.length < acknowledged) throw new Error('lost a write');
  return numbers.length;
}

export function createEnv(disk: Disk): NodeEnv {
  const exit = (reason: string): never => {
    throw new ProcessExit(reason);
  };
  return {
    disk,
    exit,
    random: () => null,
    wallUs: () => 0,
    setTimer: () => 0,
    cancelTimer: () => 0,
  } as unknown as NodeEnv;
}

/** Turns the rewrite of `recoverLog` into a truncation, which leaves the hole of a failed fsync. */
export const withoutRewrite = (subject: Counter): Counter => ({
  model: subject.model,
  start(disk, model) {
    const put = (file: string): void => {
      disk.truncate(file, dropTornTail(disk.read(file)).length);
    };
    return subject.start({ ...disk, put }, model);
  },
});

export function expectDurable(
  correct: Counter,
  bugs: readonly Counter[],
  processes: number[],
): void {
  expect(enumerateCrashes(correct, { processes })).toBeGreaterThan(50);
  for (const bug of bugs)
    expect(() => enumerateCrashes(bug, { processes })).toThrow('lost a write');
}
