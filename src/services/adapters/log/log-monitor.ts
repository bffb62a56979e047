import { fact, renderViolation } from '../../../checker/index.ts';
import {
  aboutEntry,
  type InvariantDefinition,
  type InvariantViolation,
  type MonitorContext,
  type ViolationMessage,
} from '../../../protocols/index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { ELECTION_SAFETY, LeaderMonitor, type Replica } from '../leaders.ts';

const SAME_COMMANDS = 'state-machine-safety';
const DURABILITY = 'durability';
const CONVERGENCE = 'logs-converge';

export const LOG_INVARIANTS: readonly InvariantDefinition[] = [
  ELECTION_SAFETY,
  {
    name: SAME_COMMANDS,
    statement: 'All servers apply the same commands in the same order.',
    source: 'Raft, Figure 3',
  },
  {
    name: DURABILITY,
    statement:
      'An applied command keeps its place, even after every server that applied it has restarted.',
    source: 'Raft §5.3',
  },
  {
    name: CONVERGENCE,
    statement: 'After the faults end, every server applies every applied command.',
    source: 'Raft §5.3',
    from: 'healed',
  },
];

/** Compares the commands that the servers apply. It lives outside them, and outlasts their crashes. */
export class LogMonitor extends LeaderMonitor {
  readonly #context: MonitorContext;
  /** The first application of each position. */
  readonly #log: { readonly node: NodeId; readonly command: string }[] = [];
  /** For each server, the number of commands that its current process has applied. */
  readonly #applied = new Map<NodeId, number>();
  /** The state of each running server. */
  readonly replicas = new Map<NodeId, Replica>();
  /** The servers that have accepted a command, and applied it. */
  readonly responders = new Set<NodeId>();
  isHealed = false;

  constructor(context: MonitorContext) {
    super(context);
    this.#context = context;
  }

  /** Call this when a server starts, or restores a snapshot. */
  onRestore(node: NodeId, applied: number): void {
    this.#applied.set(node, applied);
  }

  /** @param position 1 for the first command. */
  onApply(node: NodeId, position: number, command: string): void {
    const first = (this.#log[position - 1] ??= { node, command });
    if (first.command !== command) {
      const { nameOf, report } = this.#context;
      const isRemembered = [...this.#applied.values()].some((applied) => applied >= position);
      const conflict = fact`${nameOf(first.node)} applied ${first.command} as command ${position}`;
      const other = fact`${nameOf(node)} applied ${command} in its place`;
      report(
        isRemembered
          ? createViolation(SAME_COMMANDS, aboutEntry(position, fact`${conflict}, but ${other}.`), [
              first.node,
              node,
            ])
          : createViolation(
              DURABILITY,
              aboutEntry(
                position,
                fact`${conflict}. After every server that had applied it restarted, ${other}.`,
              ),
              [first.node, node],
            ),
      );
    }
    this.#applied.set(node, position);
  }

  countBacklog(): number {
    return [...this.#applied.values()].reduce(
      (sum, applied) => sum + this.#log.length - applied,
      0,
    );
  }

  onCrash(node: NodeId): void {
    this.replicas.delete(node);
  }

  /** If only a majority is healed, the others cannot catch up. */
  listPending(): InvariantViolation[] {
    return this.isHealed ? this.#listBehind(this.#log.length) : [];
  }

  /**
   * Without a new command, the servers need reach only the current leader. It may itself be behind,
   * because it commits older entries only with one of its own (Raft §5.4.2).
   */
  listLagging(): InvariantViolation[] {
    const [leader] = [...this.replicas.values()]
      .filter(({ term }) => term !== null)
      .sort((a, b) => b.term! - a.term!);
    return this.#listBehind(leader?.applied ?? 0);
  }

  #listBehind(length: number): InvariantViolation[] {
    return [...this.#applied]
      .filter(([, applied]) => applied < length)
      .map(([node, applied]) =>
        createViolation(
          CONVERGENCE,
          aboutEntry(
            applied + 1,
            fact`${this.#context.nameOf(node)} had applied only ${applied} of ${length} commands when the liveness bound expired.`,
          ),
          [node],
        ),
      );
  }
}

function createViolation(
  invariant: string,
  { subject, ...message }: ViolationMessage,
  nodes: readonly NodeId[],
): InvariantViolation {
  return {
    invariant,
    nodes: [...new Set(nodes)],
    ...(subject !== undefined && { subject }),
    ...renderViolation({ kind: invariant, ...message }),
  };
}
