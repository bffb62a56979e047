import { toFact, fact, type Fact, type FactOrText } from '../../../util/index.ts';
import type { Membership } from './membership.ts';

/** A log entry. It is immutable and shared by reference between all logs and disks. */
export interface Entry {
  readonly index: number;
  readonly term: number;
  /** Term of the previous entry, or 0 for the first entry. */
  readonly prevTerm: number;
  /**
   * Command that only the state machine interprets. It is null for the no-op at the start of a term
   * (Raft §8) and for a membership entry.
   */
  readonly command: unknown;
  readonly membership: Membership | null;
  /** Wall-clock time of the proposing leader. The state machine has no other clock. */
  readonly timeUs: number;
}

/** Compares two entries by content, because an entry may have been copied. */
export function sameEntry(a: Entry, b: Entry): boolean {
  if (a === b) return true;
  return (
    a.index === b.index &&
    a.term === b.term &&
    a.prevTerm === b.prevTerm &&
    a.timeUs === b.timeUs &&
    sameContent(a.command, b.command) &&
    sameContent(a.membership, b.membership)
  );
}

function sameContent(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

/** Formats an entry as `no-op`, `membership`, or the result of `describe` for its command. */
export function describeEntry(entry: Entry, describe: (command: unknown) => FactOrText): Fact {
  if (entry.membership !== null) return fact`membership`;
  return entry.command === null ? fact`no-op` : toFact(describe(entry.command));
}
