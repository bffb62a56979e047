import { t, translate } from '../../texts/translate.ts';
import { getEntryCommand } from './replicas.ts';

/** Raft and Multi-Paxos have different names for the same things. */
export interface Vocabulary {
  readonly term: string;
  readonly index: string;
  readonly committed: string;
}

export const RAFT: Vocabulary = {
  term: 'term',
  index: 'index',
  committed: 'committed',
};

export const PAXOS: Vocabulary = {
  term: 'ballot',
  index: 'slot',
  committed: 'chosen',
};

export function formatTerm(vocabulary: Vocabulary, term: number): string {
  return `${translate(vocabulary.term)} ${term}`;
}

/** Formats a range of log positions, such as `index 4` or `slots 4–6`. */
export function formatRange(vocabulary: Vocabulary, first: number, last = first): string {
  if (first === last) return `${translate(vocabulary.index)} ${first}`;
  return vocabulary === RAFT
    ? t('indexes {first}–{last}', { first, last })
    : t('slots {first}–{last}', { first, last });
}

/** Abbreviates the command of an entry to fit a cell, such as `x=1`. */
export function formatCommand(entry: string): string {
  const [name = '', key = '', ...rest] = getEntryCommand(entry).split(' ');
  const value = rest.join(' ');
  if (name === 'write') return `${key}=${value}`;
  if (name === 'add' || name === 'append') return `${key}+${value}`.replace('+-', '−');
  return `${translate(name)} ${key}`.trim();
}
