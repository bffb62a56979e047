import type { Membership } from './membership.ts';

/** One log entry; made once by a leader, then shared by reference between all logs and disks, never changed. */
export interface Entry {
  readonly index: number;
  readonly term: number;
  /** Term of the entry before it, 0 at the start: what it stands on. */
  readonly prevTerm: number;
  /**
   * What the state machine is asked to do: nobody else knows what it says. Null for the blank entry at a term's start
   * (Raft §8) and for a membership entry.
   */
  readonly command: unknown;
  readonly membership: Membership | null;
  /** The proposing leader's wall clock; the state machine's only notion of time (session expiry). */
  readonly timeUs: number;
}

/** True when two entries carry the same content; a copied entry is as good as the shared one. */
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

/** An entry in words: `no-op`, `membership`, or what `describe` says of its command. */
export function describeEntry(entry: Entry, describe: (command: unknown) => string): string {
  if (entry.membership !== null) return 'membership';
  return entry.command === null ? 'no-op' : describe(entry.command);
}
