import type { NodeId } from '../../../sim/engine/env.ts';
import { fact } from '../../../checker/verdict/fact.ts';
import type { Judge } from '../../kit/judge.ts';
import type { Ghost } from './ghost.ts';
import { subjectOf } from './records.ts';
import type { Outcome } from './xa.ts';

/** What the rules ask of a node's log. */
interface Durable {
  isDurable(kind: string, gid: string): boolean;
}

/** The records that end a branch. */
const ENDS: readonly string[] = ['commit', 'abort'];
const ENDS_OR_HEURISTIC: readonly string[] = [...ENDS, 'heuristic'];

/** The rules about what may be said: durable first, presumed truly, forgotten safely, heuristics reported. */
export class TalkRules {
  readonly #judge: Judge;
  readonly #logs: ReadonlyMap<NodeId, Durable>;

  constructor(judge: Judge, logs: ReadonlyMap<NodeId, Durable>) {
    this.#judge = judge;
    this.#logs = logs;
  }

  /** One of the records `kinds` of the transaction must be on the disk of who sends a message of this type. */
  mustBeDurable(from: NodeId, type: string, gid: string, kinds: readonly string[]): void {
    const log = this.#logs.get(from);
    if (log !== undefined && firstDurable(log, kinds, gid) === null)
      this.#notDurable(from, type, gid, kinds[0]!);
  }

  /** The same of an acceptor's record, which is about one ballot. */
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
      fact`${this.#judge.name(from)} sends ${type} of ${gid}, and what it says is not on its disk.`,
      [fact`A power loss now would take the ${kind} record, and the promise with it.`],
    );
  }

  /** Who is asked for a vote after the decision will wait for one that was made without it. */
  asksInTime(from: NodeId, to: NodeId, { gid, decision }: Ghost): void {
    if (decision !== null)
      this.#judge.violated(
        'no-orphan',
        [from, to],
        fact`${this.#judge.name(from)} asks ${this.#judge.name(to)} to prepare ${gid}, which was decided ${decision} before.`,
      );
  }

  /** A yes after the end, which is on the voter's disk: nobody will end the branch a second time. */
  promisesInTime(from: NodeId, gid: string): void {
    const end = firstDurable(this.#logs.get(from), ENDS, gid);
    if (end !== null)
      this.#judge.violated(
        'no-orphan',
        [from],
        fact`${this.#judge.name(from)} votes yes to ${gid}, whose ${end} is on its disk already.`,
      );
  }

  /** Somebody without a record answers with the presumption. `prepared`: the one who is told can act on it. */
  presumes(from: NodeId, to: NodeId, ghost: Ghost, outcome: Outcome, prepared: boolean): void {
    const { gid, decision } = ghost;
    if (decision === null && outcome === 'abort')
      this.#judge.violated(
        'abort-validity',
        [from, to],
        fact`${gid} is under way, and ${this.#judge.name(to)} is told to abort it as one nobody knows.`,
      );
    else if (decision !== outcome && prepared)
      this.#judge.violated(
        'presumption-true',
        [from, to],
        fact`${this.#judge.name(from)} has no record of ${gid} and presumes ${outcome}; it was ${decision === null ? 'never decided' : `decided ${decision}`}.`,
      );
  }

  /** A coordinator forgets a transaction. */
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
        fact`${this.#judge.name(node)} forgets ${gid}, which ${asking.map((id) => this.#judge.name(id)).join(', ')} may still ask about.`,
      );
  }

  /** A manager forgets that it ended a branch alone. */
  forgetsHeuristic(node: NodeId, ghost: Ghost): void {
    if (!ghost.partOf(node).reported)
      this.#judge.violated(
        'heuristics-reported',
        [node],
        fact`${this.#judge.name(node)} forgets that it ended ${ghost.gid} alone, and has told nobody.`,
      );
  }
}

/** The first of `kinds` of which the transaction has a record on the disk; null: none. */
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
