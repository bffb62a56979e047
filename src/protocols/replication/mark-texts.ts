import type { MarkTexts } from '../kit/protocol.ts';

export const markTexts: MarkTexts = {
  chain: ['changes the chain', 'sets the chain to {members}'],
  primary: ['becomes primary', 'becomes primary in epoch {epoch}'],
  discarded: ['discards writes', 'discards {writes} of its writes'],
  asynchronous: ['falls back to asynchronous replication'],
  synchronous: ['resumes synchronous replication'],
};
