import type { MarkTexts } from '../../kit/protocol.ts';

export const markTexts: MarkTexts = {
  leader: ['becomes leader', 'becomes leader in term {term}'],
  candidate: ['starts an election', 'starts an election for term {term}'],
  preCandidate: ['asks for pre-votes', 'asks for pre-votes in term {term}'],
  follower: ['steps down', 'steps down to follower in term {term}'],
  start: ['starts'],
  role: ['changes its role'],
  vote: ['answers a vote request'],
  append: ['appends an entry'],
  truncate: ['discards log entries'],
  backtrack: ["backtracks in a follower's log"],
  replicate: ['replicates an entry'],
  commit: ['commits an entry'],
  apply: ['applies an entry'],
  read: ['serves a read'],
};
