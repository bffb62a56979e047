import type { NodeId } from '../engine/env.ts';

/** `unknown`: a change has been requested but not confirmed, so it may or may not have happened. */
export type VoterStatus = 'voter' | 'removed' | 'unknown';

/** The latest change that was requested for one server. */
interface Change {
  readonly isAddition: boolean;
  confirmedUs: number | null;
}

/** A cluster of one cannot outlive any fault, and many libraries do not support it. */
export const MIN_VOTERS = 2;

/**
 * What an operator knows of the membership of a cluster, in which every server begins as a voter.
 * @internal
 */
export class Voters {
  readonly #changes = new Map<NodeId, Change>();
  readonly #servers: readonly NodeId[];

  constructor(servers: readonly NodeId[]) {
    this.#servers = servers;
  }

  /** @param beforeUs A change that was confirmed at this time or later counts as unknown. */
  getStatus(node: NodeId, beforeUs = Infinity): VoterStatus {
    const change = this.#changes.get(node);
    if (change === undefined) return 'voter';
    if (change.confirmedUs === null || change.confirmedUs >= beforeUs) return 'unknown';
    return change.isAddition ? 'voter' : 'removed';
  }

  list(...statuses: readonly VoterStatus[]): NodeId[] {
    return this.#servers.filter((node) => statuses.includes(this.getStatus(node)));
  }

  mayRemove(node: NodeId): boolean {
    return this.list('voter').filter((other) => other !== node).length >= MIN_VOTERS;
  }

  /** Records one attempt at a change. Call the result if that attempt succeeds. */
  attempt(node: NodeId, isAddition: boolean): (nowUs: number) => void {
    if (this.#changes.get(node)?.isAddition !== isAddition)
      this.#changes.set(node, { isAddition, confirmedUs: null });
    const change = this.#changes.get(node)!;
    return (nowUs) => {
      const latest = this.#changes.get(node)!;
      if (latest === change) change.confirmedUs ??= nowUs;
      // This change may have overtaken a later, opposite one.
      else if (latest.isAddition !== isAddition)
        this.#changes.set(node, { isAddition: latest.isAddition, confirmedUs: null });
    };
  }
}
