import { LOCK_MISTAKES } from './mistakes/lock.mjs';
import { LOG_MISTAKES } from './mistakes/log.mjs';
import { MAELSTROM_MISTAKES } from './mistakes/maelstrom.mjs';
import { STORE_MISTAKES } from './mistakes/store.mjs';
import { TRANSACTION_MISTAKES } from './mistakes/transactions.mjs';

const ALL = [
  ...LOG_MISTAKES,
  ...STORE_MISTAKES,
  ...LOCK_MISTAKES,
  ...TRANSACTION_MISTAKES,
  ...MAELSTROM_MISTAKES,
];

/** Returns the mistakes of a set, with their numbers: 01 to 20 in set 1, and 21 to 30 in set 2. */
export function listMistakes(set) {
  if (!['1', '2'].includes(set)) throw new Error(`SET must be 1 or 2, but is ${set}`);
  return ALL.map((entry) => ({ set: 1, ...entry }))
    .sort((a, b) => a.set - b.set)
    .map((entry, index) => ({ ...entry, number: String(index + 1).padStart(2, '0') }))
    .filter((entry) => entry.set === Number(set));
}
