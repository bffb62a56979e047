import type { MarkTexts } from '../../kit/protocol.ts';

export const markTexts: MarkTexts = {
  leader: ['becomes leader', 'becomes leader with ballot {ballot}'],
  candidate: ['starts an election', 'starts an election with ballot {ballot}'],
  follower: ['steps down', 'steps down and gives up ballot {ballot}'],
};
