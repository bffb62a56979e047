import type { NodeId } from '../../../sim/engine/env.ts';
import { INNER_STATE, type WithInnerState } from '../../../sim/engine/inner-state.ts';

/**
 * Who takes part. While `outgoing` is not null the cluster is in joint consensus (Raft §6): every decision needs a
 * majority of `voters` and a majority of `outgoing`. Learners receive the log but never vote and never count.
 */
export interface Membership {
  readonly voters: readonly NodeId[];
  readonly outgoing: readonly NodeId[] | null;
  readonly learners: readonly NodeId[];
}

export function isVoter(membership: Membership, id: NodeId): boolean {
  return membership.voters.includes(id) || (membership.outgoing?.includes(id) ?? false);
}

export function isMember(membership: Membership, id: NodeId): boolean {
  return isVoter(membership, id) || membership.learners.includes(id);
}

/** Every member once, ascending. */
export function members(membership: Membership): NodeId[] {
  const all = new Set([
    ...membership.voters,
    ...(membership.outgoing ?? []),
    ...membership.learners,
  ]);
  return [...all].sort((a, b) => a - b);
}

/** True when both name the same servers in the same roles. */
export function sameMembership(a: Membership, b: Membership): boolean {
  if (a === b) return true;
  return (
    sameIds(a.voters, b.voters) &&
    sameIds(a.learners, b.learners) &&
    (a.outgoing === null || b.outgoing === null
      ? a.outgoing === b.outgoing
      : sameIds(a.outgoing, b.outgoing))
  );
}

function sameIds(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at += 1) if (a[at] !== b[at]) return false;
  return true;
}

/** How many voters differ between two voter sets, joins and leaves together. */
export function voterDistance(before: readonly NodeId[], after: readonly NodeId[]): number {
  const left = before.filter((id) => !after.includes(id)).length;
  const joined = after.filter((id) => !before.includes(id)).length;
  return left + joined;
}

export function describeMembership(membership: Membership, nameOf: (id: NodeId) => string): string {
  const list = (ids: readonly NodeId[]): string => `{${ids.map(nameOf).join(' ')}}`;
  const joint = membership.outgoing === null ? '' : ` and ${list(membership.outgoing)}`;
  const learners = membership.learners.length === 0 ? '' : ` learners ${list(membership.learners)}`;
  return `${list(membership.voters)}${joint}${learners}`;
}

interface MembershipAt {
  readonly index: number;
  readonly membership: Membership;
}

/** The memberships that a log brings, by the indexes of their entries. The last is in force, committed or not (Raft §6). */
export class MembershipHistory implements WithInnerState {
  /** Never empty: the first is that of the snapshot, or of the start at index 0. */
  #all: MembershipAt[];

  constructor(index: number, membership: Membership) {
    this.#all = [{ index, membership }];
  }

  [INNER_STATE](): unknown {
    return this.#all;
  }

  get latest(): Membership {
    return this.#all[this.#all.length - 1]!.membership;
  }

  /** The entry that brought the latest. */
  get latestIndex(): number {
    return this.#all[this.#all.length - 1]!.index;
  }

  /** The one before the latest, if the log still tells. */
  get previous(): Membership | undefined {
    return this.#all[this.#all.length - 2]?.membership;
  }

  asOf(index: number): Membership {
    let found = this.#all[0]!.membership;
    for (const at of this.#all) if (at.index <= index) found = at.membership;
    return found;
  }

  add(index: number, membership: Membership): void {
    this.#all.push({ index, membership });
  }

  /** The entries from `index` on are gone. True when that changes what is in force. */
  removeFrom(index: number): boolean {
    const before = this.#all.length;
    while (this.latestIndex >= index) this.#all.pop();
    return this.#all.length < before;
  }

  /** A snapshot up to `index`, with this membership, now stands for the log before it. */
  compactTo(index: number, membership: Membership): void {
    this.#all = [{ index, membership }, ...this.#all.filter((at) => at.index > index)];
  }
}
