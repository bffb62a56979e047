import type { MarkTexts } from '../../kit/protocol.ts';
import { commit } from '../two-phase/index.ts';

export const markTexts: MarkTexts = {
  ...commit.markTexts,
  takeover: ['takes over a transaction', 'takes over transaction {gid} with ballot {ballot}'],
};
