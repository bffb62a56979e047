import type { Fact, FactOrText } from '../../util/index.ts';
import type { Call } from '../calls/call.ts';
import type { NodeId } from '../engine/env.ts';
import type { RandomStream } from '../engine/random.ts';
import type { EffectCounter } from '../network/link.ts';
import type { Cuts } from '../network/partition.ts';
import type { TargetSelector } from './target-selector.ts';
import type { FaultKeys, FieldsOf } from './fault-keys.ts';
import type { FaultWorld } from './fault-world.ts';
import type { NodeHolds } from './holds.ts';

/**
 * The context in which a fault starts.
 * @internal
 */
export interface FaultContext {
  readonly world: FaultWorld;
  /** Tracks which nodes are held down, paused or frozen by any fault of the run. */
  readonly holds: NodeHolds;
  /** Counts the fault's effects, such as dropped messages or killed processes. */
  readonly effect: EffectCounter;
  /** The fault's private random stream. */
  readonly stream: RandomStream;
  /** Further entries for the fault's report. */
  readonly details: {
    shutdowns?: Shutdown[];
    connections?: BrokenConnection[];
    groups?: string[][];
    obstacle?: string;
  };
  /** The request that started the fault, if it has a request trigger. */
  readonly request: TriggeringRequest | null;
  /** Whether the fault has `for` or `until`. */
  readonly hasEnd: boolean;
  /** Reports that the fault has nothing left to do. It then ends, unless it has an end of its own. */
  readonly complete: () => void;
  /** Postpones the end of the fault phase. */
  readonly extendPhase: (byUs: number) => void;
}

/** @internal */
export type TriggeringRequest = Pick<
  Call,
  'connection' | 'kind' | 'from' | 'to' | 'text' | 'delivered' | 'data'
>;

/** Undoes a fault. */
export interface FaultUndo {
  readonly end: () => void;
  /** Undoes the fault only for these nodes and the links between them. */
  readonly endAmong: (nodes: ReadonlySet<NodeId>) => void;
}

/**
 * A started fault: the nodes and links that it affects, and how to undo it.
 * @internal
 */
export interface ActiveFault extends FaultUndo {
  readonly targets: readonly NodeId[];
  /** The directed links that the fault affects, if any. */
  readonly links?: Cuts;
  /** Called at the scheduled end, to let work in progress finish. The heal does not wait. */
  readonly delayEnd?: (end: () => void) => void;
  /**
   * Called whenever the fault is due to end, with the time that it has gained so far. Returns the
   * time to add, or 0. The fault phase grows by the same amount.
   */
  readonly extend?: (extendedUs: number) => number;
}

/**
 * An entry of a nemesis profile, which generates faults of one kind with random parameters.
 * @internal
 */
export interface NemesisEntry<Fields> {
  /** The description that `splitbrain list --nemesis` prints. */
  readonly description: string;
  /** The fault outlasts one of the system's timeouts. `draw` receives such a time as `longUs`. */
  readonly isLong?: true;
  readonly draw: (stream: RandomStream, longUs: number) => Fields;
}

/** The targets and effects of a started fault. */
export interface FaultOutcome {
  readonly targets: readonly string[];
  readonly effect: number;
  readonly shutdowns?: readonly Shutdown[];
  readonly details: string | undefined;
}

/** The traits that do not follow from the other members of a definition. */
export type DeclaredTrait =
  | 'loses-unsynced-data'
  | 'loses-synced-data'
  | 'empties-disk'
  | 'sends-sigterm'
  /** An operation that only an adapter can offer, under `adapter.admin`. */
  | 'needs-offer'
  | 'interrupts-write'
  | 'interrupts-recovery'
  | 'pauses'
  | 'delays-fsync'
  | 'blocks-fsync'
  | 'fails-fsync'
  | 'changes-clock'
  | 'drifts-clock'
  | 'freezes-clock'
  | 'steps-clock'
  /** A step of more than 2 s, which ends any usual lease. */
  | 'jumps-clock'
  /** Cuts its target off for the whole fault. */
  | 'isolates'
  /** Divides the servers into groups. */
  | 'splits-servers'
  /** Lets each server reach a different majority. */
  | 'overlaps-majorities'
  | 'cuts-one-way'
  | 'resets-connections'
  | 'drops-messages'
  | 'delays-messages'
  /** Delivers nothing until the fault ends, and then everything. */
  | 'holds-messages'
  | 'duplicates-messages'
  | 'reorders-messages';

/**
 * Defines one kind of fault. The keys in scenario files and `schedule.json`, their validation, the
 * editor schema, the nemesis entries and the report text are all derived from this definition.
 */
export interface FaultDefinition<Keys extends FaultKeys = FaultKeys, Word extends string = string> {
  /** A one-sentence description for the editor schema. */
  readonly description: string;
  /** The resource that the fault acts on. Faults on `links` cut them. */
  readonly on: 'links' | 'messages' | 'process' | 'disk' | 'clock' | 'sockets';
  readonly keys: Keys;
  /** At least one of these keys is required, or the fault would do nothing. */
  readonly oneOf?: readonly (keyof Keys & string)[];
  /** Minimum number of servers that this partition needs. */
  readonly leastServers?: number;
  /** The fault takes effect when it starts, so a duration of zero is allowed. */
  readonly atOnce?: boolean;
  /** Without `for` or `until`, the fault ends as soon as it has done its work. */
  readonly endsItself?: true;
  /** The fault only changes the timing of something that would have happened anyway. */
  readonly harmless?: true;
  /** The fault stops its targets, so messages sent to them are lost. */
  readonly takesDown?: boolean;
  /**
   * What the fault does, beyond what `on` and `takesDown` say.
   * @defaultValue The worst that such a fault can do, for example lose unsynced data.
   */
  readonly traits?:
    | readonly DeclaredTrait[]
    | ((action: FieldsOf<Keys>) => readonly DeclaredTrait[]);
  /**
   * The node's swimlane already shows the fault as a gap or a pause, so the report does not tint
   * it.
   */
  readonly seenInLane?: boolean;
  /**
   * Returns whether this message fault can drop (`rule`) or corrupt (`corrupt`) a message of the
   * given type.
   */
  readonly mayLose?: (action: FieldsOf<Keys>, type: string, reason: 'rule' | 'corrupt') => boolean;
  /** Returns a preparation step that must run before the fault starts, and its time. */
  readonly before?: (action: FieldsOf<Keys>) => {
    readonly atUs: number;
    readonly label: string;
    readonly act: (world: FaultWorld) => void;
  };
  readonly begin: (action: FieldsOf<Keys>, context: FaultContext) => ActiveFault;
  /**
   * Describes the planned fault in the imperative: `kill n1`. `text` holds each key, formatted for
   * display.
   */
  readonly format: (
    text: { readonly [Key in keyof Keys]: FactOrText },
    action: FieldsOf<Keys>,
  ) => Fact;
  /** Describes the fault in the past tense, after it has started: `killed n1`. */
  readonly describePast: (
    text: { readonly [Key in keyof Keys]: string },
    action: FieldsOf<Keys>,
    outcome: FaultOutcome,
  ) => string;
  /**
   * Returns the unit of the effect counter, as in `3 messages dropped`: for one action, or else for
   * the whole kind. A fault without a unit counts the nodes that it hit.
   */
  readonly effectUnit?: (action?: FieldsOf<Keys>) => readonly [noun: string, participle: string];
  /**
   * The fault holds its targets down or paused even if they were in that state already. It can
   * therefore change a run although its effect counter stays at 0.
   */
  readonly holdsTargets?: true;
  /** The nemesis entries that generate this kind. */
  readonly nemesisEntries?: { readonly [Name in Word]: NemesisEntry<FieldsOf<Keys>> };
}

/**
 * Type-checks a definition and preserves the names of its keys and nemesis entries in the result
 * type.
 */
export function defineFault<const Keys extends FaultKeys, Word extends string = never>(
  definition: FaultDefinition<Keys, Word>,
): FaultDefinition<Keys, Word> {
  return definition;
}

// Targets that the nemesis entries share.
export const LEADER: TargetSelector = { kind: 'role', role: 'leader' };
export const RANDOM_SERVER: TargetSelector = { kind: 'random', count: 1 };
export const SERVERS: TargetSelector = { kind: 'servers' };
export const RANDOM_CLIENT: TargetSelector = { kind: 'random-clients', count: 1 };
export const CLIENTS: TargetSelector = { kind: 'clients' };

export function pickLeaderOrRandomServer(stream: RandomStream): TargetSelector {
  return stream.chance(500_000) ? LEADER : RANDOM_SERVER;
}

export function pickDirection(
  from: TargetSelector,
  to: TargetSelector,
  stream: RandomStream,
): { readonly from: TargetSelector; readonly to: TargetSelector } {
  return stream.chance(500_000) ? { from, to } : { from: to, to: from };
}

/** The outcome of sending SIGTERM to one process. */
export interface Shutdown {
  readonly node: string;
  readonly signalUs: number;
  /** Null while the process is still running. */
  readonly endUs: number | null;
  /**
   * `exited`: by itself or through the signal. `killed`: by SIGKILL after the grace period.
   * `interrupted`: earlier, by another fault or by the end of the fault phase.
   */
  readonly outcome: 'exited' | 'killed' | 'interrupted' | null;
}

/** A TCP connection that a fault broke. */
export interface BrokenConnection {
  readonly connection: number;
  /** The node that opened the connection. */
  readonly from: string;
  readonly to: string;
  readonly atUs: number;
}
