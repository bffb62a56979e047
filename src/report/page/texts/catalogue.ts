// The Chinese text for each English one. Both have the same `{placeholders}`.

import type { Texts } from './translator.ts';
import { CONSENSUS } from './zh/consensus.ts';
import { CONTROLS } from './zh/controls.ts';
import { HISTORIES } from './zh/histories.ts';
import { LESSONS } from './zh/lessons.ts';
import { LOAD } from './zh/load.ts';
import { LOCKS } from './zh/locks.ts';
import { STATUS } from './zh/status.ts';
import { TRANSACTIONS } from './zh/transactions.ts';

/** The texts that the page formats itself. */
export const PAGE_TEXTS: readonly Texts[] = [CONTROLS, LESSONS];

/** These keys are also matched against the sentences of the simulator. */
export const RUN_TEXTS: readonly Texts[] = [
  CONSENSUS,
  HISTORIES,
  LOAD,
  LOCKS,
  TRANSACTIONS,
  STATUS,
];
