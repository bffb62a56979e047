import type { MarkTexts } from '../../kit/protocol.ts';

export const markTexts: MarkTexts = {
  prewritten: ['finishes its prewrites', 'finishes the prewrites of transaction {startTs}'],
  committed: ['commits a transaction', 'commits transaction {startTs} at its primary row'],
  'rolled-back': ['rolls back a row', 'rolls back row {row} of transaction {startTs}'],
  'rolled-forward': ['rolls a row forward', 'rolls row {row} of transaction {startTs} forward'],
  'prewrite-rejected': [
    'rejects a late prewrite',
    'rejects the prewrite of row {row}: transaction {startTs} was rolled back',
  ],
  restarted: ['restarts', 'restarts and continues at timestamp {nextTs}'],
};
