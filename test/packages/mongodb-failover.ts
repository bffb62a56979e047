import { join } from 'node:path';

export const MEMBERS = ['db1', 'db2', 'db3'];
export const FAILOVER_PROGRAM = join(import.meta.dirname, 'programs/mongodb-failover.cjs');
/** The output of the program, on real and on simulated members. */
export const FAILOVER_LINES = [
  'w 1: 1',
  'w 2: 1',
  'w 3: 1',
  'w majority: 1',
  'w 4: 100',
  'w east: 79',
  'w 51: 9',
  'local: 7',
  'available: 7',
  'majority: 7',
  'linearizable: 7',
  'snapshot: 7',
  'newest: 2',
  'causal: 8',
  'causal majority: 8',
  'snapshot session: 0',
  'write on a secondary: 10107',
  'step-down of a secondary: 10107',
  'retried write: 1',
  'overtaken write: 225',
  'retried commit: 1',
  'interrupted transaction: 251 TransientTransactionError',
  'documents: [1,"committed","retried"]',
  'lost or repeated: 0',
  'stream is complete: true',
  'w 3 without a member: 64',
  'done',
];
