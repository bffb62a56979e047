import { LOG_FIELD } from '../../../../protocols/index.ts';
import type { OpenRun } from '../../app/open-run.ts';

/** Raft, Multi-Paxos and stores with a primary have different names for the same things. */
export interface Vocabulary {
  readonly term: string;
  readonly index: string;
  readonly indexes: string;
  readonly committed: string;
  readonly commits: string;
}

export const RAFT: Vocabulary = {
  term: 'term',
  index: 'index',
  indexes: 'indexes',
  committed: 'committed',
  commits: 'commits',
};

export const PAXOS: Vocabulary = {
  term: 'ballot',
  index: 'slot',
  indexes: 'slots',
  committed: 'chosen',
  commits: 'decides',
};

export const PRIMARY: Vocabulary = {
  ...RAFT,
  term: 'epoch',
  committed: 'acknowledged',
  commits: 'acknowledges',
};

/** Returns null if the servers of a run have no logs. */
export function findVocabulary({ states }: OpenRun): Vocabulary | null {
  const { fields } = states.at(0, states.segments(0)[0]?.fromRow ?? 0);
  if (!Array.isArray(fields[LOG_FIELD])) return null;
  if ('ballot' in fields) return PAXOS;
  return 'term' in fields ? RAFT : PRIMARY;
}

/** Formats a range of log positions, such as `index 4` or `slots 4–6`. */
export function formatRange(vocabulary: Vocabulary, first: number, last: number): string {
  return first === last ? `${vocabulary.index} ${first}` : `${vocabulary.indexes} ${first}–${last}`;
}
