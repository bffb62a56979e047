import type {
  EffectTrait,
  FaultQuery,
  FaultReport,
  Message,
  NodeChange,
  NodeId,
} from '../../../sim/index.ts';
import type { InvariantViolation } from './checks.ts';

/**
 * The monitor is one object per run that lives outside the nodes and survives their crashes. Nodes
 * report what they do to it, and it reports violated invariants.
 *
 * Write this group before the groups that use the monitor, so that TypeScript infers its type.
 *
 * @example
 * monitor: {
 *   create: ({ report }) => new LeaderMonitor(report),
 *   onNodeChange: (monitor, node, change) => {
 *     if (change === 'crash') monitor.forgetLeader(node);
 *   },
 * }
 */
export interface ProtocolMonitor<Config = unknown, Monitor = unknown> {
  create(context: MonitorContext<Config>): Monitor;
  /** Called before the first event, to gather evidence that does not come from the nodes. @internal */
  observe?(monitor: NoInfer<Monitor>, run: ObservedRun): readonly MessageObserver[];
  /** Called after every event. */
  onEvent?(monitor: NoInfer<Monitor>): void;
  /** Called when a phase of the run begins. */
  onPhase?(monitor: NoInfer<Monitor>, phase: RunPhase): void;
  /** Called when a fault changes the status of a node, for example when it crashes. */
  onNodeChange?(monitor: NoInfer<Monitor>, node: NodeId, change: NodeChange): void;
  /** Called once when the run stops, even if it stops early. */
  onEnd?(monitor: NoInfer<Monitor>): void;
  /** Set this if the monitor follows causes through the trace. Every run then keeps its trace. */
  readonly needsTrace?: boolean;
}

/** The argument of {@link ProtocolMonitor.create}. */
export interface MonitorContext<Config = unknown> {
  /** The ids of the servers, in topology order. */
  readonly servers: readonly NodeId[];
  readonly config: Config;
  readonly nameOf: (id: NodeId) => string;
  readonly report: ReportViolation;
  /** Returns the true virtual time, which clock faults do not affect. */
  readonly nowUs: () => number;
  readonly seed: string | undefined;
  /** @internal */
  readonly injected?: InjectedFaults | undefined;
}

/** The faults that have hit the nodes. An excuse needs this, because bugs have the same symptoms. */
export interface InjectedFaults {
  /** Whether a fault with this trait has started on the node. */
  hasHit(node: NodeId, trait: EffectTrait): boolean;
  /** Lists the faults that had an effect and match the query, for an excuse to name. @internal */
  list(query: FaultQuery): Pick<FaultReport, 'id' | 'kind'>[];
  /** Whether the scenario's network loses every message between two nodes, in either direction. */
  isLinkDead(one: NodeId, other: NodeId): boolean;
  /** Returns the longest time to which a fault may extend this timer, or 0. @internal */
  getExtendedTimerUs?(timer: string): number;
}

/** The simulator's view of a run. @internal */
export interface ObservedRun {
  /** Whether features must work. They need not in a script, or if `explore` orders the events. */
  checksFeatures(): boolean;
  /** Returns the records of a file that would survive a power loss. */
  readDurable(node: NodeId, file: string): readonly unknown[];
  isSyncing(node: NodeId): boolean;
}

/** @internal */
export interface MessageObserver {
  onSend(from: NodeId, to: NodeId, message: Message): void;
  /** Called for each copy that reaches a running process, before the process handles it. */
  onDeliver(from: NodeId, to: NodeId, message: Message): void;
}

/** Reports a violation. The runner adds the time and the event, and returns `'excused'` if it is. */
export type ReportViolation = (violation: InvariantViolation) => unknown;

/** `healed`: all faults have ended. `idle`: nothing is pending and clients have stopped. */
export type RunPhase = 'healed' | 'idle';
