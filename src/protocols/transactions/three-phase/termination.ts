import type { NodeId } from '../../../sim/index.ts';

/**
 * A server's state for a transaction. `nothing` means that it does not know the transaction or
 * voted read-only.
 */
export type ParticipantState = 'nothing' | 'uncertain' | 'preCommitted' | 'committed' | 'aborted';

/**
 * The terminator's next action. `preCommit` means pre-committing the uncertain participants and
 * then committing.
 */
export type Verdict = 'commit' | 'abort' | 'preCommit' | 'wait';

/** One run of the termination protocol: the polled servers and their replies. */
export class Poll {
  readonly #polled: readonly NodeId[];
  readonly states = new Map<NodeId, ParticipantState>();
  readonly round: number;
  /** The servers that have replied after a restart. */
  readonly recovered: Set<NodeId> = new Set();
  /** Participants that have acknowledged this run's pre-commit. */
  readonly acked = new Set<NodeId>();
  preCommitting = false;

  constructor(polled: readonly NodeId[], round = 0) {
    this.round = round;
    this.#polled = polled;
  }

  get complete(): boolean {
    return this.states.size === this.#polled.length;
  }

  /** The servers whose reply or acknowledgement is missing. */
  get silent(): readonly NodeId[] {
    return this.preCommitting
      ? this.withState('uncertain').filter((node) => !this.acked.has(node))
      : this.#polled.filter((node) => !this.states.has(node));
  }

  withState(standing: ParticipantState): readonly NodeId[] {
    return [...this.states].flatMap(([node, other]) => (other === standing ? [node] : []));
  }

  /**
   * The termination rule (Skeen 1981; Bernstein, Hadzilacos & Goodman 1987, §7.5), which assumes
   * that a server that does not reply has crashed. If `recovered` is true, this server was down and
   * others may have decided, so it needs either a decision or a reply from every server. For the
   * same reason, the pre-commit of another restarted server counts only if every server has replied.
   */
  verdict(localState: ParticipantState, recovered: boolean): Verdict {
    const all = [localState, ...this.states.values()];
    if (all.includes('committed')) return 'commit';
    if (all.includes('aborted')) return 'abort';
    if (recovered && !this.complete) return 'wait';
    const counted = this.withState('preCommitted').filter(
      (node) => this.complete || !this.recovered.has(node),
    );
    return localState === 'preCommitted' || counted.length > 0 ? 'preCommit' : 'abort';
  }
}
