import { CONSENSUS } from './zh/consensus.ts';
import { CONTROLS } from './zh/controls.ts';
import { HISTORIES } from './zh/histories.ts';
import { LESSONS } from './zh/lessons.ts';
import { LOAD } from './zh/load.ts';
import { LOCKS } from './zh/locks.ts';
import { TRANSACTIONS } from './zh/transactions.ts';

/** The Chinese text for each English one. Both have the same `{placeholders}`. */
export const CHINESE: ReadonlyMap<string, string> = new Map(
  [CONTROLS, LESSONS, CONSENSUS, LOCKS, TRANSACTIONS, HISTORIES, LOAD].flatMap((part) =>
    Object.entries(part),
  ),
);
