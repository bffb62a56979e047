import { fact, renderViolation, type Fact } from '../../../checker/index.ts';
import type {
  InvariantDefinition,
  InvariantViolation,
  MonitorContext,
  SkippedCheck,
} from '../../../protocols/index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { ELECTION_SAFETY, LeaderMonitor } from '../leaders.ts';

const SINGLE_LEADER = 'single-leader';
const CONVERGENCE = 'leaders-converge';
/** Rivals that keep deposing each other are alone for a moment, but not for this long. */
const STABLE_TIMEOUTS = 2;

export const ELECTION_INVARIANTS: readonly InvariantDefinition[] = [
  ELECTION_SAFETY,
  {
    name: SINGLE_LEADER,
    statement: 'A server does not go on leading after another has become the leader.',
    source: 'The guarantee of isLeader()',
  },
  {
    name: CONVERGENCE,
    statement: 'After the faults end, all leaders but one step down.',
    source: 'Eventual leader election',
    from: 'healed',
  },
];

/**
 * Compares the servers' claims to lead. A claim is known only when its server runs, so two overlap
 * only if the older one is repeated after the newer one has begun.
 */
export class ElectionMonitor extends LeaderMonitor {
  /** Every server that has led. */
  readonly elected = new Set<NodeId>();
  readonly #context: MonitorContext;
  readonly #timeoutUs: number;
  readonly #isExclusive: boolean;
  /** Each current leader, with a rival that has claimed to lead since its own last claim. */
  readonly #claims = new Map<NodeId, NodeId | null>();
  #hasIsLeader = false;
  #rivals: readonly NodeId[] = [];
  #overlapUs = -Infinity;
  #isHealed = false;

  constructor(context: MonitorContext, timeoutUs: number, isExclusive: boolean) {
    super(context);
    this.#context = context;
    this.#timeoutUs = timeoutUs;
    this.#isExclusive = isExclusive;
  }

  /** @param hasIsLeader False if the server claims only a term, which a deposed leader may still do. */
  onClaim(node: NodeId, hasIsLeader: boolean): void {
    const { nameOf, nowUs, report } = this.#context;
    const rival = this.#claims.get(node) ?? null;
    for (const other of this.#claims.keys()) this.#claims.set(other, node);
    this.#claims.set(node, null);
    this.elected.add(node);
    this.#hasIsLeader ||= hasIsLeader;
    if (rival === null) return;
    this.#rivals = [node, rival];
    this.#overlapUs = nowUs();
    if (hasIsLeader && this.#isExclusive)
      report(
        this.#createViolation(
          SINGLE_LEADER,
          fact`isLeader() still returned true on ${nameOf(node)} after ${nameOf(rival)} had become the leader. If the design allows that, set adapter.exclusive to false.`,
        ),
      );
  }

  onClaimEnd(node: NodeId): void {
    this.#claims.delete(node);
  }

  onHeal(): void {
    this.#isHealed = true;
  }

  listPending(): InvariantViolation[] {
    const { nameOf, nowUs } = this.#context;
    if (!this.#isHealed) return [];
    if (this.#claims.size > 1) this.#rivals = [...this.#claims.keys()];
    else if (nowUs() - this.#overlapUs >= STABLE_TIMEOUTS * this.#timeoutUs) return [];
    const names = this.#rivals.map(nameOf).join(' and ');
    return [
      this.#createViolation(
        CONVERGENCE,
        fact`${names} were still leading at the same time when the liveness bound expired.`,
      ),
    ];
  }

  override listSkipped(): SkippedCheck[] {
    if (this.#isExclusive && this.#hasIsLeader) return super.listSkipped();
    const reason = this.#isExclusive
      ? 'no server had an isLeader() that returned true'
      : '`adapter.exclusive` is false';
    return [...super.listSkipped(), { property: SINGLE_LEADER, reason }];
  }

  #createViolation(invariant: string, message: Fact): InvariantViolation {
    return { invariant, nodes: this.#rivals, ...renderViolation({ kind: invariant, ...message }) };
  }
}
