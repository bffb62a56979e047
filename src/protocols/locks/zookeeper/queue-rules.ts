import { aboutLock } from '../../kit/violation-subject.ts';
import type { Fact } from '../../../util/index.ts';

/**
 * The kind of a contender, which precedes the number in its name. All kinds have the same length.
 */
export type Kind = 'lock' | 'read' | 'writ' | 'leas';

const NAME = /-(lock|read|writ|leas)-(?:-?\d+)$/;

/** `%010d` of a signed 32-bit counter has ten characters, or eleven below -999999999. */
const SEQUENCE_CHARS = 10;
const LONG_NEGATIVE = '--';

/** Parses the signed 32-bit counter at the end of a sequential znode's name. */
export function parseSequence(name: string): number {
  const long = name.startsWith(LONG_NEGATIVE, name.length - SEQUENCE_CHARS - LONG_NEGATIVE.length);
  return Number(name.slice(long ? -SEQUENCE_CHARS - 1 : -SEQUENCE_CHARS));
}

/** Returns the client in a znode's random prefix, or null if names have none (`guid: false`). */
export function parseOwner(name: string): string | null {
  return /^[0-9a-f]+-(.+?)-\d+-\d+-(?:lock|read|writ|leas)-/.exec(name)?.[1] ?? null;
}

export function parseKind(name: string): Kind {
  return (NAME.exec(name)?.[1] ?? 'lock') as Kind;
}

/** A znode name with its parsed number. Every contender sorts the queue on every check. */
export interface Numbered {
  readonly name: string;
  readonly sequence: number;
}

/**
 * Compares queue positions. The counter overflows from 2147483647 to -2147483648 (ZooKeeper
 * programmer's guide), so this uses serial number arithmetic (RFC 1982). A real 3.8.0 server sticks
 * at 2147483647 instead, because `DataTree.createNode` never accepts a smaller counter. Two znodes
 * share a number only during a downgrade, where the writer comes first.
 */
export function precedes(a: Numbered, b: Numbered): boolean {
  const distance = (a.sequence - b.sequence) | 0;
  return (
    distance < 0 || (distance === 0 && parseKind(a.name) !== 'read' && parseKind(b.name) === 'read')
  );
}

/**
 * Returns whether two znodes belong to one holder. A downgraded reader has its writer's number
 * (apache/curator#445).
 */
export function isSameHolder(a: string, b: string): boolean {
  return parseSequence(a) === parseSequence(b);
}

/**
 * Returns the znode that the one at `position` waits for, or null if there is none. That is its
 * predecessor or, for a reader, the nearest earlier writer of another holder.
 */
export function findBlocker(queue: readonly string[], position: number): string | null {
  const contender = queue[position]!;
  if (parseKind(contender) !== 'read') return queue[position - 1] ?? null;
  const before = queue.slice(0, position);
  return (
    before.findLast((name) => parseKind(name) !== 'read' && !isSameHolder(name, contender)) ?? null
  );
}

export function sortQueue(
  names: readonly string[],
  before: (a: Numbered, b: Numbered) => boolean = precedes,
): readonly string[] {
  return names
    .map((name) => ({ name, sequence: parseSequence(name) }))
    .sort((a, b) => (before(a, b) ? -1 : before(b, a) ? 1 : 0))
    .map(({ name }) => name);
}

export function lockPath(key: string): string {
  return `/lock/${key}`;
}

/** The subject is the lock whose folder contains `path`. */
export function aboutZnode(path: string, message: Fact): Fact {
  const [, root, key] = path.split('/');
  return root === 'lock' && key !== undefined ? aboutLock(key, message) : message;
}
