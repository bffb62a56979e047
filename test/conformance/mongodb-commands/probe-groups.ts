import { join } from 'node:path';

export const GROUPS = [
  'cursors',
  'commands',
  'operators',
  'random-queries',
  'change-streams',
  'transactions',
  'values',
];
export const MAIN = join(import.meta.dirname, 'probes/main.cjs');
export const getRecordingPath = (group: string): string =>
  join(import.meta.dirname, 'recorded', `${group}.txt`);
