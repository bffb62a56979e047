import type { Cuts } from '../network/partition.ts';
import type { FaultAction, FaultKind } from './fault-kinds.ts';

/**
 * Selects the nodes that a fault affects. It is resolved when the fault starts, with the fault's
 * own random stream.
 */
export type TargetSelector =
  | { readonly kind: 'nodes'; readonly names: readonly string[] }
  /** The server that claims the role with the highest rank (the Raft leader of the highest term). */
  | { readonly kind: 'role'; readonly role: string }
  /** Every server that is up and does not hold the role `leader`. */
  | { readonly kind: 'followers' }
  /** This many servers, drawn. */
  | { readonly kind: 'random'; readonly count: number }
  /** This many clients, drawn. */
  | { readonly kind: 'random-clients'; readonly count: number }
  /** The largest set of servers that is less than half, drawn. */
  | { readonly kind: 'minority' }
  /** The smallest set of servers that is more than half, drawn. */
  | { readonly kind: 'majority' }
  | { readonly kind: 'servers' }
  | { readonly kind: 'clients' };

/**
 * The event that starts a fault or a script step. Occurrences are counted from the start of the
 * run, or from the start of `afterFault`.
 */
export type Trigger =
  | {
      readonly kind: 'mark';
      readonly mark: string;
      readonly node: string | null;
      /** Fields of the mark's detail that must be equal. */
      readonly where: Readonly<Record<string, unknown>>;
      readonly nth: number;
    }
  | {
      readonly kind: 'message';
      readonly type: string;
      readonly from: string | null;
      readonly to: string | null;
      readonly on: 'sent' | 'delivered';
      readonly nth: number;
    }
  | {
      readonly kind: 'request';
      /** `POST /seats/*`, `SET lock *`: `*` stands for anything. */
      readonly request: string;
      /** Who asks, and who is asked. */
      readonly from: string | null;
      readonly to: string | null;
      /** `answered`: its answer is sent. */
      readonly on: 'sent' | 'delivered' | 'answered';
      readonly nth: number;
    }
  /** When this many events have been dispatched. */
  | { readonly kind: 'event'; readonly event: number }
  | { readonly kind: 'fault'; readonly id: string; readonly edge: 'start' | 'end' }
  /**
   * A scripted operation of this id was invoked or completed; of clients that ask of their own accord, any operation of this name,
   * the `nth` time (default 1).
   */
  | {
      readonly kind: 'operation';
      readonly id: string;
      readonly edge: 'invoke' | 'complete';
      readonly nth?: number;
    };

/** When something begins: a time, or a trigger and a delay after it. */
export type Moment =
  { readonly atUs: number } | { readonly when: Trigger; readonly delayUs: number };

/** When a fault ends: after a while, at a moment, or (null) when the fault phase does. */
export type FaultEnd = { readonly forUs: number } | { readonly until: Moment } | null;

export type { FaultAction, FaultKind };

/** One fault of a schedule. The scenario, the seed and the schedule determine a run. */
export interface Fault {
  readonly id: string;
  readonly start: Moment;
  readonly end: FaultEnd;
  readonly action: FaultAction;
}

/** The payload of a fault-start row: the fault, and whom it was about when it began. */
export class FaultBegun {
  readonly fault: Fault;
  targets: readonly string[] = [];
  /** Private, so that an exported row stays as short as its schedule. */
  #links: Cuts = [];

  constructor(fault: Fault) {
    this.fault = fault;
  }

  /** Row first: what a fault hits happens inside the event in which it begins. */
  resolve(targets: readonly string[], links: Cuts): void {
    this.targets = targets;
    this.#links = links;
  }

  /** The directed links that it is about. */
  get links(): Cuts {
    return this.#links;
  }
}

/** When a fault was active in a run, which nodes it affected, and what effect it had. */
export interface FaultReport {
  readonly id: string;
  readonly kind: FaultKind;
  /** `waiting`: its moment never came. */
  readonly state: 'waiting' | 'active' | 'ended';
  readonly startUs: number | null;
  readonly startEvent: number | null;
  readonly endUs: number | null;
  /** The nodes it was about, as resolved. */
  readonly targets: readonly string[];
  /** What it really did: messages blocked, processes killed, syncs failed, ... 0: it never bit. */
  readonly effect: number;
  /** What exactly it did, where its kind does not say: between which changes of files it came. */
  readonly words?: string;
}
