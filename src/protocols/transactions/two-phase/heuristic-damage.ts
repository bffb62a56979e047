import type { Operation } from '../../../history/index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { listBalances } from '../common/bank-model.ts';
import { sumChanges, type Kind, type Sums } from '../common/bank.ts';
import type { CommitConfig } from './config.ts';
import type { BranchGhost, Ghost } from './ghost.ts';
import type { Outcome } from './xa.ts';

const ALLOWED_OUTCOMES: Readonly<Record<CommitConfig['heuristic'], Outcome | null>> = {
  none: null,
  rollback: 'abort',
  commit: 'commit',
};

/**
 * Works out what the setting `heuristic` explains (X/Open XA §2.3.3). Each `explain` method returns
 * the reason for an exemption, or null.
 */
export class HeuristicDamage {
  readonly #setting: CommitConfig['heuristic'];
  readonly #nameOf: (id: NodeId) => string;
  readonly #ghosts = new Set<Ghost>();

  constructor(setting: CommitConfig['heuristic'], nameOf: (id: NodeId) => string) {
    this.#setting = setting;
    this.#nameOf = nameOf;
  }

  /** Call this when a branch of the transaction ends heuristically. */
  add(ghost: Ghost): void {
    this.#ghosts.add(ghost);
  }

  /** Lists the branches whose outcome differs. An undecided transaction counts as aborted. */
  list(): (readonly [Ghost, BranchGhost])[] {
    return [...this.#ghosts].flatMap((ghost) =>
      ghost.heuristicBranches
        .filter(({ heuristicOutcome }) => heuristicOutcome !== (ghost.decision ?? 'abort'))
        .map((branch) => [ghost, branch] as const),
    );
  }

  /** Returns what those branches have added to the totals, or null before the first heuristic. */
  sum(): Sums | null {
    if (this.#ghosts.size === 0) return null;
    return sumChanges(
      this.list().flatMap(([{ work }, { node, heuristicOutcome }]) =>
        (work.find((share) => share.node === node)?.changes ?? []).map(({ account, delta }) => ({
          account,
          delta: heuristicOutcome === 'commit' ? delta : -delta,
        })),
      ),
    );
  }

  explainOutcome({ gid }: Ghost, { node, heuristicOutcome }: BranchGhost): string | null {
    return heuristicOutcome === ALLOWED_OUTCOMES[this.#setting]
      ? `${this.#nameOf(node)} ended ${gid} without the decision, as heuristic: ${this.#setting} allows`
      : null;
  }

  /** A total may be wrong by exactly the `expected` result of {@link sum}. */
  explainSurplus(kind: Kind, surplus: number, expected: Sums | null): string | null {
    return this.#setting !== 'none' && expected?.[kind] === surplus
      ? `heuristic decisions changed the total of ${kind} by exactly ${surplus}`
      : null;
  }

  /** A counterexample must have read an account that a damaged transaction changes. */
  explainHistory(operations: readonly Operation[]): string | null {
    const read = new Set(operations.flatMap(listBalances).map(([account]) => account));
    const cause = this.list().find(([{ work }]) =>
      work.some(({ changes }) => changes.some(({ account }) => read.has(account))),
    );
    return cause === undefined ? null : this.explainOutcome(...cause);
  }
}
