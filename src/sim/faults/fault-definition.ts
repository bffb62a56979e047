import type { NodeId } from '../engine/env.ts';
import type { RandomStream } from '../engine/random.ts';
import type { EffectCounter } from '../network/link.ts';
import type { Cuts } from '../network/partition.ts';
import type { TargetSelector } from './fault.ts';
import type { FaultKeys, FieldsOf } from './fault-keys.ts';
import type { FaultWorld } from './fault-world.ts';
import type { NodeHolds } from './holds.ts';

/**
 * Where one fault begins.
 * @internal
 */
export interface FaultSite {
  readonly world: FaultWorld;
  /** What keeps nodes down, paused or frozen, over all faults of the run. */
  readonly holds: NodeHolds;
  /** Counts what the fault really did; 0 at its end: it never bit. */
  readonly effect: EffectCounter;
  /** The fault's own, for whatever it draws. */
  readonly stream: RandomStream;
}

/** How to end what a fault does. */
export interface Ending {
  readonly end: () => void;
  /** Ends it for these nodes and the links between them; what touches any other node stays. */
  readonly endAmong: (nodes: ReadonlySet<NodeId>) => void;
}

/**
 * What a begun fault is about, and how to end it.
 * @internal
 */
export interface BegunFault extends Ending {
  readonly targets: readonly NodeId[];
  /** The directed links it is about; absent: none. */
  readonly links?: Cuts;
}

/**
 * A word of a nemesis profile: it stands for this kind of fault with drawn details.
 * @internal
 */
export interface DrawnFault<Fields> {
  /** What it does, for `splitbrain list --nemesis`. */
  readonly says: string;
  readonly draw: (stream: RandomStream) => Fields;
}

/**
 * A kind of fault: all that splitbrain knows of it. The keys of scenario files and `schedule.json`, their errors, the
 * schema for editors, the nemesis, the texts and the bands of reports follow from here.
 */
export interface FaultDefinition<Keys extends FaultKeys = FaultKeys, Word extends string = string> {
  /** What it does, one sentence for editors. */
  readonly says: string;
  /** What it acts on. Those on `links` cut them. */
  readonly on: 'links' | 'messages' | 'process' | 'disk' | 'clock' | 'sockets';
  readonly keys: Keys;
  /** It does something only with one of these keys. */
  readonly oneOf?: readonly (keyof Keys & string)[];
  /** Fewer servers than this it cannot divide. */
  readonly leastServers?: number;
  /** All of it happens when it begins, so that it may last no time at all. */
  readonly atOnce?: boolean;
  /** It chooses when something happens that would have happened anyway: nobody is worse off. */
  readonly harmless?: true;
  /** Its targets stop: what is sent to them is lost. */
  readonly takesDown?: boolean;
  /** The lane of a node shows it by itself, as a gap or a pause; a report tints the lanes of all others. */
  readonly seenInLane?: boolean;
  /** Of faults on messages: whether one of this type may be lost by it, or (`corrupt`) arrive broken and be thrown away. */
  readonly mayLose?: (action: FieldsOf<Keys>, type: string, reason: 'rule' | 'corrupt') => boolean;
  /** What must happen before it can begin, and when. */
  readonly before?: (action: FieldsOf<Keys>) => {
    readonly atUs: number;
    readonly label: string;
    readonly act: (world: FaultWorld) => void;
  };
  readonly begin: (action: FieldsOf<Keys>, site: FaultSite) => BegunFault;
  /** The fault in one phrase; `told` has each key as a person writes it. */
  readonly words: (
    told: { readonly [Key in keyof Keys]: string },
    action: FieldsOf<Keys>,
  ) => string;
  /** The words of nemesis profiles that draw it; a name that ends in `-client` or `-clients` touches clients. */
  readonly drawn?: { readonly [Name in Word]: DrawnFault<FieldsOf<Keys>> };
}

/** Checks a definition, and keeps the names of its keys and words in its type. */
export function defineFault<const Keys extends FaultKeys, Word extends string = never>(
  definition: FaultDefinition<Keys, Word>,
): FaultDefinition<Keys, Word> {
  return definition;
}

// Whom a nemesis aims at.
export const LEADER: TargetSelector = { kind: 'role', role: 'leader' };
export const ONE: TargetSelector = { kind: 'random', count: 1 };
export const SERVERS: TargetSelector = { kind: 'servers' };
export const ONE_CLIENT: TargetSelector = { kind: 'random-clients', count: 1 };
export const CLIENTS: TargetSelector = { kind: 'clients' };

export function leaderOrOne(stream: RandomStream): TargetSelector {
  return stream.chance(500_000) ? LEADER : ONE;
}

export function eitherWay(
  from: TargetSelector,
  to: TargetSelector,
  stream: RandomStream,
): { readonly from: TargetSelector; readonly to: TargetSelector } {
  return stream.chance(500_000) ? { from, to } : { from: to, to: from };
}
