import type { DiskChange } from '../engine/ports.ts';
import type { Cuts } from '../network/partition.ts';
import type { FaultAction, FaultKind } from './fault-kinds.ts';
import type { Shutdown, BrokenConnection } from './fault-definition.ts';

/** Limits which requests a trigger counts. Times count from the end of set-up. */
export interface RequestWindow {
  readonly sinceUs?: number;
  /** Counts only from the start of the fault with this id. */
  readonly sinceFault?: string;
  /** The trigger never fires at or after this time. */
  readonly beforeUs?: number;
  /** The trigger stops waiting this long after the counting began. */
  readonly withinUs?: number;
  /** Counts only the requests on connections that were opened after the counting began. */
  readonly newConnection?: boolean;
}

/** The event that starts a fault or a script step. Occurrences are counted from the start of the run. */
export type Trigger =
  | {
      readonly kind: 'mark';
      readonly mark: string;
      readonly node: string | null;
      /** Values that the fields of the mark's detail must equal. */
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
      readonly kind: 'disk';
      readonly change: DiskChange;
      readonly file: string | null;
      readonly node: string | null;
      readonly nth: number;
    }
  | (RequestWindow & {
      readonly kind: 'request';
      /** A request pattern such as `POST /seats/*` or `SET lock *`, where `*` is a wildcard. */
      readonly request: string;
      /** The node that sends the request, or null for any node. */
      readonly from: string | null;
      readonly to: string | null;
      /** `answered` fires when the response is sent. */
      readonly on: 'sent' | 'delivered' | 'answered';
      readonly nth: number;
    })
  /** Fires when this many events have been dispatched. */
  | { readonly kind: 'event'; readonly event: number }
  | { readonly kind: 'fault'; readonly id: string; readonly edge: 'start' | 'end' }
  /**
   * Fires when the scripted operation with this id is invoked or completes. For clients that record
   * their own operations, it matches the `nth` operation with this name (default 1).
   */
  | {
      readonly kind: 'operation';
      readonly id: string;
      readonly edge: 'invoke' | 'complete';
      readonly nth?: number;
    };

/** A start condition: either a virtual time, or a trigger and a delay. */
export type Moment =
  | { readonly atUs: number }
  | { readonly when: Trigger; readonly delayUs: number };

/** The end of a fault: a duration, a condition, or null for the end of the fault phase. */
export type FaultEnd = { readonly forUs: number } | { readonly until: Moment } | null;

export type { FaultAction };

/** One fault of a schedule. The scenario, the seed and the schedule determine a run. */
export interface Fault {
  readonly id: string;
  readonly start: Moment;
  readonly end: FaultEnd;
  readonly action: FaultAction;
}

/** The payload of a fault-start trace row: the fault and its resolved targets. */
export class FaultBegun {
  readonly fault: Fault;
  targets: readonly string[] = [];
  /** This field is private so that exported rows do not include it. */
  #links: Cuts = [];

  constructor(fault: Fault) {
    this.fault = fault;
  }

  /**
   * Sets the targets. The row is recorded before they are known, because it must precede the rows
   * that the fault causes.
   */
  resolve(targets: readonly string[], links: Cuts): void {
    this.targets = targets;
    this.#links = links;
  }

  /** The directed links that the fault affects. */
  get links(): Cuts {
    return this.#links;
  }
}

/** Records when a fault was active in a run, which nodes it affected, and what effect it had. */
export interface FaultReport {
  readonly id: string;
  readonly kind: FaultKind;
  /** `waiting` means that the fault never started. */
  readonly state: 'waiting' | 'active' | 'ended';
  readonly startUs: number | null;
  readonly startEvent: number | null;
  readonly endUs: number | null;
  /** The names of the nodes that the target resolved to. */
  readonly targets: readonly string[];
  /** The number of effects, such as messages dropped, processes killed or fsyncs failed. */
  readonly effect: number;
  /** The nodes that `to` resolved to, if it is a random or role-based selector. */
  readonly receivers?: readonly string[];
  /** The nodes of each group of a partition, if the scenario selected some of them by role. */
  readonly groups?: readonly (readonly string[])[];
  /** Set while the fault is due, but waits for a client to take this role, such as `holder`. */
  readonly awaitedRole?: string;
  /** Why the fault could not be applied when it was due, and the fix. */
  readonly obstacle?: string;
  /** Details of the effect, such as the file operations between which the process was killed. */
  readonly words?: string;
  /** Set if `leader` stands for the busiest server, because no node claims a role. */
  readonly hasNoRoles?: true;
  /** The processes that received SIGTERM, in order. */
  readonly shutdowns?: readonly Shutdown[];
  /** The TCP connections that the fault broke, in order. */
  readonly connections?: readonly BrokenConnection[];
}
