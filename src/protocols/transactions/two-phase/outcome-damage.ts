import type { Operation } from '../../../history/index.ts';
import type { Exemption } from '../../kit/exemption.ts';
import type { MonitorContext } from '../../kit/protocol.ts';
import { listBalances } from '../common/bank-model.ts';
import { kindOf, sumChanges, type Change, type Kind, type Sums } from '../common/bank.ts';
import type { CommitConfig } from './config.ts';
import type { BranchGhost, Ghost } from './ghost.ts';
import type { Outcome } from './xa.ts';

const ALLOWED_OUTCOMES: Readonly<Record<CommitConfig['heuristic'], Outcome | null>> = {
  none: null,
  rollback: 'abort',
  commit: 'commit',
};

/** The change to the accounts by one branch that ended against the decision. */
interface Damage {
  readonly changes: readonly Change[];
  readonly exemption: Exemption | null;
}

/**
 * Works out which balances are wrong because a branch was allowed to end against the decision: by the
 * setting `heuristic` (X/Open XA §2.3.3), or by an excused disagreement in three-phase commit.
 */
export class OutcomeDamage {
  readonly #setting: CommitConfig['heuristic'];
  readonly #context: MonitorContext<CommitConfig>;
  readonly #ghosts = new Set<Ghost>();
  readonly #splits = new Map<Ghost, Exemption>();
  /** When each of these transactions could first be seen in part. */
  readonly #damagedUs = new Map<Ghost, number>();

  constructor(context: MonitorContext<CommitConfig>) {
    this.#setting = context.config.heuristic;
    this.#context = context;
  }

  /** Call this when a branch of the transaction ends heuristically. */
  add(ghost: Ghost): void {
    this.#ghosts.add(ghost);
    if (!this.#damagedUs.has(ghost)) this.#damagedUs.set(ghost, this.#context.nowUs());
  }

  /** Call this when a disagreement on the transaction is excused. */
  addSplit(ghost: Ghost, exemption: Exemption, decidedUs: number): void {
    this.#splits.set(ghost, exemption);
    this.#damagedUs.set(ghost, decidedUs);
  }

  /** Lists the heuristic branches whose outcome differs. An undecided transaction counts as aborted. */
  list(): (readonly [Ghost, BranchGhost])[] {
    return [...this.#ghosts].flatMap((ghost) =>
      ghost.heuristicBranches
        .filter(({ heuristicOutcome }) => heuristicOutcome !== (ghost.decision ?? 'abort'))
        .map((branch) => [ghost, branch] as const),
    );
  }

  /** Returns what the damage has added to the totals, or null if no branch has ended on its own. */
  sum(): Sums | null {
    if (this.#ghosts.size + this.#splits.size === 0) return null;
    return sumChanges(this.#listDamage().flatMap(({ changes }) => changes));
  }

  explainOutcome({ gid }: Ghost, { node, heuristicOutcome }: BranchGhost): Exemption | null {
    if (heuristicOutcome !== ALLOWED_OUTCOMES[this.#setting]) return null;
    return {
      reason: `${this.#context.nameOf(node)} ended ${gid} without the decision, as heuristic: ${this.#setting} allows`,
      setting: 'heuristic',
    };
  }

  /** A total may be wrong by exactly the `expected` result of {@link sum}. */
  explainSurplus(kind: Kind, surplus: number, expected: Sums | null): Exemption | null {
    if (expected?.[kind] !== surplus) return null;
    const all = this.#listDamage();
    // An audit may have seen damage that a late decision has since undone.
    const { exemption } =
      all.find(({ changes }) => changes.some(({ account }) => kindOf(account) === kind)) ??
      this.#findAnyHeuristic();
    return (
      exemption && {
        ...exemption,
        reason: `the total of ${kind} is off by exactly ${surplus}, because ${exemption.reason}`,
      }
    );
  }

  /** Explains the reads of an account that a damaged transaction changes, from the damage on. */
  explainHistory(operations: readonly Operation[]): Exemption | null {
    const isExplained = (ghost: Ghost, operation: Operation): boolean =>
      operation.completeTimeUs >= this.#damagedUs.get(ghost)! &&
      listBalances(operation).some(([name]) =>
        ghost.work.some(({ changes }) => changes.some(({ account }) => account === name)),
      );
    const causes = [
      ...this.list().map(([ghost, branch]) => [ghost, this.explainOutcome(ghost, branch)] as const),
      ...this.#splits,
    ];
    for (const [ghost, exemption] of causes)
      if (exemption !== null && operations.some((one) => isExplained(ghost, one)))
        return { ...exemption, revise: (one) => (isExplained(ghost, one) ? 'void' : null) };
    return null;
  }

  #findAnyHeuristic(): Pick<Damage, 'exemption'> {
    const [ghost] = this.#ghosts;
    return { exemption: ghost ? this.explainOutcome(ghost, ghost.heuristicBranches[0]!) : null };
  }

  #listDamage(): Damage[] {
    const heuristic = this.list().map(([ghost, branch]) => ({
      changes: listChanges(ghost, branch, branch.heuristicOutcome),
      exemption: this.explainOutcome(ghost, branch),
    }));
    const split = [...this.#splits].flatMap(([ghost, exemption]) =>
      ghost.endedBranches
        .filter(({ end }) => end !== ghost.decision)
        .map((branch) => ({ changes: listChanges(ghost, branch, branch.end), exemption })),
    );
    return [...heuristic, ...split];
  }
}

/** A commit adds the branch's changes to what was decided, and an abort takes them away. */
function listChanges({ work }: Ghost, { node }: BranchGhost, outcome: Outcome | null): Change[] {
  return (work.find((share) => share.node === node)?.changes ?? []).map(({ account, delta }) => ({
    account,
    delta: outcome === 'commit' ? delta : -delta,
  }));
}
