import type { SmallRun } from '../../kit/protocol.ts';

type Script = SmallRun['script'];

/** With two or three owners, `x` and `y` are on different servers. */
export const TRANSFER: Script = [
  { at: '20ms', client: 'c1', do: 'transfer', key: 'x', value: { to: 'y', amount: 60 } },
];

/** With three owners, each has a row of this order. */
export const ORDER: Script = [
  { at: '20ms', client: 'c1', do: 'order', key: 'x', value: { price: 7 } },
];

/** The default balance covers either transfer, but not both. */
export const CONFLICTING_TRANSFERS: Script = [
  ...TRANSFER,
  { at: '23ms', client: 'c2', do: 'transfer', key: 'x', value: { to: 'y', amount: 50 } },
];

export const TRANSFER_AND_AUDIT: Script = [
  ...TRANSFER,
  { at: '23ms', client: 'c2', do: 'audit', key: 'x', value: ['x', 'y'] },
];

/** The second request lets the servers forget the first. */
export const SUCCESSIVE_TRANSFERS: Script = [
  ...TRANSFER,
  { at: '100ms', client: 'c1', do: 'transfer', key: 'y', value: { to: 'x', amount: 5 } },
];
