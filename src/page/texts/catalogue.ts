// The Chinese text for each English one. Both have the same `{placeholders}`.

import { ANOMALIES } from './zh/anomalies.ts';
import { CONSENSUS } from './zh/consensus.ts';
import { CONSENSUS_MARKS } from './zh/consensus-marks.ts';
import { CONTROLS } from './zh/controls.ts';
import { FAULTS } from './zh/faults.ts';
import { HISTORIES } from './zh/histories.ts';
import { LESSONS } from './zh/lessons.ts';
import { LOAD } from './zh/load.ts';
import { LOCKS } from './zh/locks.ts';
import { LOCK_MARKS } from './zh/lock-marks.ts';
import { METRICS } from './zh/metrics.ts';
import { NODES } from './zh/nodes.ts';
import { OPERATIONS } from './zh/operations.ts';
import { PROPERTIES } from './zh/properties.ts';
import { STATUS } from './zh/status.ts';
import { TIER_MARKS } from './zh/tier-marks.ts';
import { TITLES } from './zh/titles.ts';
import { TRANSACTIONS } from './zh/transactions.ts';
import { TRANSACTION_MARKS } from './zh/transaction-marks.ts';
import { VIOLATIONS } from './zh/violations.ts';

export const CATALOGUE: readonly Readonly<Record<string, string>>[] = [
  CONTROLS,
  LESSONS,
  CONSENSUS,
  HISTORIES,
  LOAD,
  LOCKS,
  TRANSACTIONS,
  STATUS,
  TITLES,
  METRICS,
  PROPERTIES,
  NODES,
  OPERATIONS,
  FAULTS,
  CONSENSUS_MARKS,
  LOCK_MARKS,
  TRANSACTION_MARKS,
  TIER_MARKS,
  VIOLATIONS,
  ANOMALIES,
];
