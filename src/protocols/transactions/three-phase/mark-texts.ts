import type { MarkTexts } from '../../kit/protocol.ts';
import { commit } from '../two-phase/index.ts';

export const markTexts: MarkTexts = {
  ...commit.markTexts,
  'pre-committing': [
    'starts the pre-commit phase',
    'starts the pre-commit phase of transaction {gid}',
  ],
  'pre-committed': ['pre-commits a transaction', 'pre-commits transaction {gid}'],
  terminating: [
    'starts the termination protocol',
    'starts the termination protocol for transaction {gid}',
  ],
};
