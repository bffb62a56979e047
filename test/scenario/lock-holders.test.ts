import { expect, it } from 'vitest';

import { LockHolders } from '../../src/scenario/run/lock-holders.ts';

/** Performs a step such as `1 acquire x ok`. Node and process have the same number. */
function perform(holders: LockHolders, step: string) {
  const [client, f, key, type] = step.split(' ');
  const operation = { f, key: key.startsWith('[') ? JSON.parse(key) : key, value: null };
  holders.onInvoke(Number(client), operation);
  return holders.onComplete(Number(client), Number(client), operation, { type });
}

const listHolds = (holders: LockHolders): string[] =>
  [1, 2].flatMap((node) =>
    holders.listHeldBy(node).map(({ release }) => `${node} ${release.f} ${release.key}`),
  );

it.each([
  ['1 acquire x ok', true, ['1 release x']],
  ['2 lock y ok', true, ['2 unlock y']],
  ['1 acquire x fail', true, []],
  ['1 acquire x info', true, []],
  ['1 write x ok', false, []],
  ['1 release x ok', false, []],
])('%s uses locks: %s, and leaves %j to release', (step, isUsed, holds) => {
  const holders = new LockHolders(false);
  expect(perform(holders, step)).toBeUndefined();
  perform(holders, '1 read x ok');
  expect([holders.isUsed, listHolds(holders)]).toEqual([isUsed, holds]);
});

it.each([
  ['1 release x ok', false, 1, false],
  ['1 unlock x ok', false, 1, false],
  ['1 release x info', false, undefined, false],
  ['1 release x fail', false, undefined, true],
  ['1 release z ok', false, undefined, true],
  ['1 read x ok', true, undefined, true],
  ['2 release x ok', false, undefined, true],
  ['2 release x ok', true, 1, false],
  ['2 release x info', true, undefined, true],
])(
  '%s (ownerless: %s) ends the hold of %s, and x stays held: %s',
  (step, isOwnerless, node, stays) => {
    const holders = new LockHolders(isOwnerless);
    for (const key of ['y', 'x']) perform(holders, `1 acquire ${key} ok`);
    expect(perform(holders, step)?.node).toBe(node);
    expect(listHolds(holders)).toEqual(['1 release y', ...(stays ? ['1 release x'] : [])]);
  },
);

it('a client releases its own hold first, and keys are compared by value', () => {
  const holders = new LockHolders(true);
  for (const step of ['1 lock [1] ok', '2 lock [2] ok', '2 lock [1] ok']) perform(holders, step);
  expect(perform(holders, '2 unlock [1] ok')).toMatchObject({ process: 2, release: { key: [1] } });
  expect(listHolds(holders)).toEqual(['1 unlock 1', '2 unlock 2']);
});

it('a slow release does not end a hold that began after it', () => {
  const holders = new LockHolders(true);
  const slow = { f: 'release', key: 'x', value: null };
  perform(holders, '1 acquire x ok');
  holders.onInvoke(1, slow);
  for (const step of ['2 release x ok', '2 acquire x ok']) perform(holders, step);
  expect(holders.onComplete(1, 1, slow, { type: 'ok' })).toBeUndefined();
  expect(listHolds(holders)).toEqual(['2 release x']);
});

it.each([
  ['y', 1],
  ['x', 2],
])(
  'after its holder crashed and %s was acquired, a release of x ends the hold of %i',
  (key, node) => {
    const holders = new LockHolders(true);
    perform(holders, '1 acquire x ok');
    holders.listHeldBy(1)[0]!.crashIndex = 0;
    perform(holders, `2 acquire ${key} ok`);
    expect(listHolds(holders)).toEqual([`2 release ${key}`]);
    expect(perform(holders, '3 release x ok')?.node).toBe(node);
  },
);
