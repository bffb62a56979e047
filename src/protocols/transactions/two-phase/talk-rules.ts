import type { NodeId } from '../../../sim/engine/env.ts';
import { fact } from '../../../checker/verdict/fact.ts';
import type { Judge } from '../../kit/judge.ts';
import type { Ghost } from './ghost.ts';
import { subjectOf } from './records.ts';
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
export class TalkRules {
  readonly #judge: Judge;
  readonly #logs: ReadonlyMap<NodeId, Durable>;

  constructor(judge: Judge, logs: ReadonlyMap<NodeId, Durable>) {
    this.#judge = judge;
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
    if (this.#logs.get(from)?.isDurable(kind, subjectOf(gid, ballot)) === false)
      this.#notDurable(from, type, `${gid}:${ballot}`, kind);
  }

  #notDurable(from: NodeId, type: string, gid: string, kind: string): void {
    this.#judge.violated(
      'durable-before-talk',
      [from],
      fact`${this.#judge.name(from)} sent ${type} for ${gid} before syncing its record to disk.`,
      [fact`A power loss now would lose the ${kind} record that the message relies on.`],
    );
  }

  /**
   * A participant that prepares after the decision would wait for a decision that does not include
   * it.
   */
  asksInTime(from: NodeId, to: NodeId, { gid, decision }: Ghost): void {
    if (decision !== null)
      this.#judge.violated(
        'no-orphan',
        [from, to],
        fact`${this.#judge.name(from)} asked ${this.#judge.name(to)} to prepare ${gid}, which was already decided as ${decision}.`,
      );
  }

  /**
   * A yes vote after the branch has durably ended creates an orphan, because no second decision
   * will come.
   */
  promisesInTime(from: NodeId, gid: string): void {
    const end = firstDurable(this.#logs.get(from), ENDS, gid);
    if (end !== null)
      this.#judge.violated(
        'no-orphan',
        [from],
        fact`${this.#judge.name(from)} voted yes on ${gid} although its disk already has the ${end} record.`,
      );
  }

  /** Checks a presumed outcome. `prepared` is true if the receiver could act on it. */
  presumes(from: NodeId, to: NodeId, ghost: Ghost, outcome: Outcome, prepared: boolean): void {
    const { gid, decision } = ghost;
    if (decision === null && outcome === 'abort')
      this.#judge.violated(
        'abort-validity',
        [from, to],
        fact`${gid} is still active, but ${this.#judge.name(to)} was instructed to abort it as an unknown transaction.`,
      );
    else if (decision !== outcome && prepared)
      this.#judge.violated(
        'presumption-true',
        [from, to],
        fact`${this.#judge.name(from)} has no record of ${gid} and presumed ${outcome}, but it was ${decision === null ? 'never decided' : `decided as ${decision}`}.`,
      );
  }

  /** Checks that no participant is still in doubt when a coordinator forgets a transaction. */
  forgets(node: NodeId, { gid, voters }: Ghost): void {
    const asking: NodeId[] = [];
    for (let at = 0; at < voters.length; at += 1) {
      const { node: voter, vote } = voters[at]!;
      if (vote === 'yes' && firstDurable(this.#logs.get(voter), ENDS_OR_HEURISTIC, gid) === null)
        asking.push(voter);
    }
    if (asking.length > 0)
      this.#judge.violated(
        'forget-safely',
        [node, ...asking],
        fact`${this.#judge.name(node)} forgot ${gid} although ${asking.map((id) => this.#judge.name(id)).join(', ')} may still inquire about it.`,
      );
  }

  /** Checks that a resource manager has reported a heuristic outcome before it forgets it. */
  forgetsHeuristic(node: NodeId, ghost: Ghost): void {
    if (!ghost.partOf(node).reported)
      this.#judge.violated(
        'heuristics-reported',
        [node],
        fact`${this.#judge.name(node)} forgot its heuristic outcome of ${ghost.gid} without reporting it.`,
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
  for (let at = 0; at < kinds.length; at += 1)
    if (log.isDurable(kinds[at]!, gid)) return kinds[at]!;
  return null;
}
