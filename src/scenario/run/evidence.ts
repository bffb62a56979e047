// The findings of a check of services, as plain data. `report` draws them, and starts stories there.

import type { Call } from '../../sim/index.ts';

/** @internal */
export interface Evidence {
  /** The calls that the explanation quotes. */
  readonly calls?: readonly CallReference[];
  /** The events in which a mock executed one request twice. */
  readonly executions?: readonly [first: number, second: number];
  readonly assertion?: FailedAssertion;
  readonly experiment?: ExperimentEvidence;
}

/** Identifies a call in every repetition of its run. @internal */
export interface CallReference {
  readonly connection: number;
  readonly sentEvent: number;
  readonly text: string;
}

export function referToCall({ connection, sent, text }: Call): CallReference {
  return { connection, sentEvent: sent.event, text };
}

export function isReferenceTo({ connection, sentEvent, text }: CallReference, call: Call): boolean {
  return call.connection === connection && call.sent.event === sentEvent && call.text === text;
}

/**
 * The failure of a user's invariant. It has `compared` or `lastRead`, and that is what the first of
 * its reasons of the kind `values` state.
 * @internal
 */
export interface FailedAssertion {
  /** The user's own message, or that of the assertion library. */
  readonly message: string;
  /** `shop.sim.js:14`, or null if the invariant did not throw. */
  readonly place: string | null;
  readonly compared?:
    | { readonly actual: string; readonly expected: string; readonly isTruncated: boolean }
    | undefined;
  readonly lastRead?: LastRead | undefined;
}

/** The last function of its context that an invariant called. @internal */
export interface LastRead {
  /** `sql` or `http.get` */
  readonly name: string;
  readonly value: string;
  readonly isTruncated: boolean;
}

/** The disturbed simulation of an experiment, and how its outcome differs from the serial ones. @internal */
export interface ExperimentEvidence {
  readonly steps: RaceSteps | InterruptedWrite;
  readonly differences: readonly ComparedValues[];
  /** The entries of `acceptedDifferences` that accept the failure. */
  readonly acceptance: readonly string[];
}

/** @internal */
export interface ObservedCall {
  /** The event in which it was sent. That of a missing call belongs to another run. */
  readonly event: number;
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly site: string | null;
  readonly expectsResponse: boolean;
  /** Null if the sender received none. */
  readonly response: string | null;
  /** Whether the request was paused or interrupted at this call. */
  readonly isDisturbed: boolean;
}

/** `request` is the column of the operation: 0 or 1. @internal */
export type RaceStep = { readonly request: number; readonly event: number } & (
  | {
      readonly kind: 'request';
      /** `first`, `second` or `background work` */
      readonly label: string;
      readonly node: string;
      /** Empty for background work. */
      readonly text: string;
    }
  | { readonly kind: 'call'; readonly call: ObservedCall }
  | { readonly kind: 'resumption' }
  | { readonly kind: 'response'; readonly text: string | null }
);

/** @internal */
export interface RaceSteps {
  readonly kind: 'race';
  /** In the order in which they happened. */
  readonly steps: readonly RaceStep[];
}

/** @internal */
export interface InterruptedWrite {
  readonly kind: 'write';
  readonly request: string;
  readonly calls: readonly ObservedCall[];
  /** The writes that a run without the fault has, and this one lacks. */
  readonly missing: readonly ObservedCall[];
}

/** @internal */
export interface ComparedValues {
  /** `status`, or `stored in db.orders` */
  readonly subject: string;
  /** The disturbed run comes first. */
  readonly values: readonly { readonly run: string; readonly value: string }[];
}

/** The `kind` of a reason that states one of the `differences` of an experiment. */
export const DIFFERENCE = 'difference';
/** The `kind` of the reason that states the `acceptance` of an experiment. */
export const ACCEPTANCE = 'accept';
