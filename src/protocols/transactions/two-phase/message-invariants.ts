import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact, phrase } from '../../../checker/index.ts';
import type { ViolationReporter } from '../../kit/violations.ts';
import type { Ghost } from './ghost.ts';
import { ballotKey } from './records.ts';
import type { Outcome } from './xa.ts';

/** The part of a node's log that these checks need. */
interface Durable {
  isDurable(kind: string, gid: string): boolean;
}

/** Record kinds that end a branch. */
const ENDS: readonly string[] = ['commit', 'abort'];
const ENDS_OR_HEURISTIC: readonly string[] = [...ENDS, 'heuristic'];

/**
 * Checks the invariants on outgoing messages: state is persisted first, presumptions are correct,
 * transactions are forgotten safely, and heuristics are reported.
 */
export class MessageInvariants {
  readonly #reporter: ViolationReporter;
  readonly #logs: ReadonlyMap<NodeId, Durable>;

  constructor(reporter: ViolationReporter, logs: ReadonlyMap<NodeId, Durable>) {
    this.#reporter = reporter;
    this.#logs = logs;
  }

  /** Checks that the sender has a durable record of one of `kinds` for the transaction. */
  mustBeDurable(from: NodeId, type: string, gid: string, kinds: readonly string[]): void {
    const log = this.#logs.get(from);
    if (log !== undefined && firstDurable(log, kinds, gid) === null)
      this.#notDurable(from, type, gid, kinds[0]!);
  }

  /** Like `mustBeDurable`, for an acceptor's record of one ballot. */
  ballotMustBeDurable(
    from: NodeId,
    { type, gid, ballot }: { readonly type: string; readonly gid: string; readonly ballot: number },
    kind: string,
  ): void {
    if (this.#logs.get(from)?.isDurable(kind, ballotKey(gid, ballot)) === false)
      this.#notDurable(from, type, gid, kind, `${gid}:${ballot}`);
  }

  #notDurable(from: NodeId, type: string, gid: string, kind: string, record = gid): void {
    this.#reporter.violated(
      'persist-before-send',
      [from],
      aboutTransaction(
        gid,
        fact`${this.#reporter.name(from)} sent ${type} for ${record} without having its record on disk.`,
      ),
      [fact`The message relies on a ${phrase(kind)} record, which was not written or not synced.`],
    );
  }

  /**
   * A participant that prepares after the decision would wait for a decision that does not include
   * it.
   */
  checkPrepareNotLate(from: NodeId, to: NodeId, { gid, decision }: Ghost): void {
    if (decision !== null)
      this.#reporter.violated(
        'no-orphan',
        [from, to],
        aboutTransaction(
          gid,
          fact`${this.#reporter.name(from)} asked ${this.#reporter.name(to)} to prepare ${gid}, which was already decided as ${phrase(decision)}.`,
        ),
      );
  }

  /**
   * A yes vote after the branch has durably ended creates an orphan, because no second decision
   * will come.
   */
  checkVoteNotLate(from: NodeId, gid: string): void {
    const end = firstDurable(this.#logs.get(from), ENDS, gid);
    if (end !== null)
      this.#reporter.violated(
        'no-orphan',
        [from],
        aboutTransaction(
          gid,
          fact`${this.#reporter.name(from)} voted yes on ${gid} although its disk already has the ${phrase(end)} record.`,
        ),
      );
  }

  /** Checks a presumed outcome. `prepared` is true if the receiver could act on it. */
  checkPresumption(
    from: NodeId,
    to: NodeId,
    ghost: Ghost,
    outcome: Outcome,
    prepared: boolean,
  ): void {
    const { gid, decision } = ghost;
    if (decision === null && outcome === 'abort')
      this.#reporter.violated(
        'abort-validity',
        [from, to],
        aboutTransaction(
          gid,
          fact`${gid} is still active, but ${this.#reporter.name(to)} was instructed to abort it as an unknown transaction.`,
        ),
      );
    else if (decision !== outcome && prepared)
      this.#reporter.violated(
        'presumption-true',
        [from, to],
        aboutTransaction(
          gid,
          fact`${this.#reporter.name(from)} has no record of ${gid} and presumed ${phrase(outcome)}, but it was ${decision === null ? fact`never decided` : fact`decided as ${phrase(decision)}`}.`,
        ),
      );
  }

  /** Checks that no participant is still in doubt when a coordinator forgets a transaction. */
  checkForget(node: NodeId, { gid, voters }: Ghost): void {
    const inDoubt: NodeId[] = [];
    for (let i = 0; i < voters.length; i += 1) {
      const { node: voter, vote } = voters[i]!;
      if (vote === 'yes' && firstDurable(this.#logs.get(voter), ENDS_OR_HEURISTIC, gid) === null)
        inDoubt.push(voter);
    }
    if (inDoubt.length > 0)
      this.#reporter.violated(
        'forget-safely',
        [node, ...inDoubt],
        aboutTransaction(
          gid,
          fact`${this.#reporter.name(node)} forgot ${gid} although ${inDoubt.map((id) => this.#reporter.name(id)).join(', ')} may still inquire about it.`,
        ),
      );
  }

  /** Checks that a resource manager has reported a heuristic outcome before it forgets it. */
  checkForgetHeuristic(node: NodeId, ghost: Ghost): void {
    if (!ghost.getBranch(node).reported)
      this.#reporter.violated(
        'heuristics-reported',
        [node],
        aboutTransaction(
          ghost.gid,
          fact`${this.#reporter.name(node)} forgot its heuristic outcome of ${ghost.gid} without reporting it.`,
        ),
      );
  }
}

/** Returns the first of `kinds` for which the transaction has a durable record, or null. */
function firstDurable(
  log: Durable | undefined,
  kinds: readonly string[],
  gid: string,
): string | null {
  if (log === undefined) return null;
  for (let i = 0; i < kinds.length; i += 1) if (log.isDurable(kinds[i]!, gid)) return kinds[i]!;
  return null;
}
