import type { Fact } from '../../util/index.ts';
import type { FactOrText } from '../../util/index.ts';
import type { Disk, DiskError, Message, NodeId } from './env.ts';
import type { Simulation } from './simulation.ts';
import type { FileAct, SocketAct, UnhashedAct } from './unhashed-act.ts';

/** Carries messages between nodes. `Network` implements it. */
export interface Transport {
  /**
   * Sends a message. `call` is 0 for a one-way message, positive for a request, and negated for its
   * response.
   */
  send(from: NodeId, to: NodeId, message: Message, call: number): void;
}

/** Provides the disks of nodes. `DiskArray` implements it. */
export interface DiskProvider {
  /** Returns the disk for one incarnation of a node. */
  open(node: NodeId, incarnation: number): Disk;
}

/**
 * A queue in front of a node's program. It delivers each message by calling
 * {@link Simulation.reach}.
 * @internal
 */
export interface Intake {
  /** Accepts a request or one-way message. Responses to the node's own calls bypass the intake. */
  arrive(from: NodeId, call: number, digest: number, message: Message): void;
  /** Discards all undelivered messages after the process has crashed. */
  clear(): void;
}

/** The default transport, which throws because the simulation has no network. */
export const noTransport: Transport = {
  send: () => {
    throw new Error('this simulation has no network: create one with new Network(simulation, ...)');
  },
};

function noDisk(): never {
  throw new Error('this simulation has no disks: create them with new DiskArray(simulation, ...)');
}

/** The default disk provider, whose disks throw because the simulation has no storage. */
export const noDisks: DiskProvider = {
  open: () => ({
    read: noDisk,
    append: noDisk,
    truncate: noDisk,
    put: noDisk,
    remove: noDisk,
    sync: noDisk,
  }),
};

/** The reason that a node went down. */
export type CrashCause = 'process-kill' | 'power-loss' | 'exception' | 'exit';

/** Thrown by `env.exit()` and caught by the node's host. It is a deliberate exit, not a bug. */
export class ProcessExit extends Error {
  constructor(reason: string) {
    super(reason);
    this.name = 'ProcessExit';
  }
}

/** An uncaught exception in a node's code. It crashes that node, and the simulation continues. */
export interface NodeFailure {
  /** The node that crashed. */
  readonly node: NodeId;
  /** The incarnation that threw the exception. */
  readonly incarnation: number;
  /** The number of the event in which it was thrown. */
  readonly event: number;
  /** The virtual time at which it was thrown. */
  readonly timeUs: number;
  /** The exception. A thrown value that is not an `Error` is wrapped in one. */
  readonly error: Error;
  /** The event of a socket that the process was handling, if any. @internal */
  readonly socketEvent?: SocketEvent;
  /** Describes a failure other than an uncaught exception, such as an exit. @internal */
  readonly summary?: Fact;
  /** Names the declaration that would allow the failure. @internal */
  readonly advice?: Fact;
}

/** @internal */
export interface SocketEvent {
  readonly peer: NodeId;
  readonly atUs: number;
  /** Whether the connection was refused, closed or broken. */
  readonly isLost: boolean;
}

/**
 * A change of a node's status that its program is not notified of. `clock-step` is a jump of the
 * wall clock.
 */
export type NodeChange = 'crash' | 'pause' | 'resume' | 'clock-step';

/**
 * The operations that faults use on a machine's sockets.
 * @internal
 */
export interface SocketFaults {
  /** The `SimulatedTcp` that the machine belongs to. */
  readonly network: object;
  /** Resets all TCP connections and returns their number. */
  resetConnections(): number;
  /** Turns DNS failure on or off. `effect` counts the failed lookups. */
  setDnsFailure(effect: { count: number }, isOn: boolean): void;
}

/**
 * Interrupts a program that does not return from an event. Detecting this requires real time.
 * @internal
 */
export interface Watchdog {
  /** Whether the watched part of the run should return at the next event boundary. */
  readonly isDue: boolean;
  /**
   * Runs a part of the simulation under the watchdog and returns its result.
   * @throws EndlessEventError if an event does not finish in time.
   */
  watch(simulation: Simulation, part: () => boolean): boolean;
}

/** The methods of {@link Disk} that change it. */
export type RecordChange = 'append' | 'truncate' | 'put' | 'remove' | 'sync';
/** Those methods, and then the changes that only files have. */
export const DISK_CHANGES = [
  'append',
  'truncate',
  'put',
  'remove',
  'sync',
  'create',
  'write',
  'rename',
] as const;
export type DiskChange = (typeof DISK_CHANGES)[number];

/** Hooks for observing a run. Each is optional and has no cost when omitted. */
export interface SimulationObserver {
  /** Called when a node calls `env.mark()`. */
  onMark?(node: NodeId, name: string, detail: Readonly<Record<string, unknown>>): void;
  /** Returns the sentence that the trace keeps for a mark. It is not part of the hash. */
  describeMark?(
    node: NodeId,
    name: string,
    detail: Readonly<Record<string, unknown>>,
  ): string | undefined;
  /** The same as data, for marks that `describeMark` leaves undescribed. @internal */
  createMarkFact?(
    node: NodeId,
    name: string,
    detail: Readonly<Record<string, unknown>>,
  ): FactOrText | undefined;
  /** Called when a message is sent, even if it is later dropped. */
  onSend?(from: NodeId, to: NodeId, message: Message): void;
  /** Called just before a message is passed to its receiver. */
  onDeliver?(from: NodeId, to: NodeId, message: Message): void;
  /** Called just before a node changes its disk. For a sync, `file` is empty. */
  onDiskChange?(node: NodeId, change: DiskChange, file: string): void;
  /** Called just before a node is notified that a sync has completed. */
  onSynced?(node: NodeId, error: DiskError | null): void;
  /** Called after each event, when all of its effects have been applied. */
  onEvent?(event: number): void;
  /** Called when a node crashes, pauses or resumes, or its wall clock steps. */
  onNodeChange?(node: NodeId, change: NodeChange): void;
  /** Called when node code throws an uncaught exception. */
  onFailure?(failure: NodeFailure): void;
  /** Called for each `env.log()` line, but only at trace level `full`. */
  onLog?(node: NodeId, text: string): void;
  /** Called for each line that the user's code prints or logs, at any trace level. @internal */
  onPrint?(node: NodeId, line: string): void;
  /** Called before each entry of the queue is handled, unless the trace level is `off`. @internal */
  onDispatch?(): void;
  /** @internal */
  onAct?(node: NodeId, act: UnhashedAct): void;
  /** @internal */
  onFileAct?(node: NodeId, act: FileAct): void;
  /** @internal */
  onSocketAct?(node: NodeId, act: SocketAct): void;
  /** Called when a function of an adapter has returned the result that its node replies with. @internal */
  onReturn?(node: NodeId, lines: readonly string[]): void;
}
