import type { LatencyModel } from '../network/latency.ts';
import type { TargetSelector } from './target-selector.ts';

/**
 * The value types of fault keys. Times are in microseconds and probabilities in parts per million.
 * `read-values.ts` and `write-values.ts` in `src/scenario` parse and format each type.
 */
export interface KeyValues {
  /** `leader`, `random 2`, a node name or a list of node names. */
  readonly target: TargetSelector;
  /** The name of one node. */
  readonly node: string;
  readonly groups: readonly (readonly string[])[];
  /** Undirected pairs of nodes. */
  readonly links: readonly (readonly [string, string])[];
  readonly duration: number;
  /** A duration above zero. */
  readonly period: number;
  /** A duration above zero, under a key that other kinds use for a latency. */
  readonly delay: number;
  /** A duration that may be negative. */
  readonly change: number;
  /** A virtual time before the start of the fault. */
  readonly 'earlier time': number;
  readonly times: readonly number[];
  readonly chance: number;
  /** Parts per million, positive or negative. */
  readonly ppm: number;
  readonly latency: LatencyModel | null;
  readonly 'message type': string;
  readonly 'message types': readonly string[] | null;
  /** An integer of at least 1. */
  readonly count: number;
  /** A multiplier of at least 2. */
  readonly factor: number;
  readonly text: string;
  readonly flag: boolean;
  /** Milliseconds since 1970. */
  readonly date: number;
  /** An HTTP status from 400 to 599. */
  readonly status: number;
  readonly 'retry-after format': 'seconds' | 'date';
  readonly connections: 'any' | 'busy' | 'idle' | 'all';
  readonly 'in flight': 'delivered' | 'lost';
}

/** A parameter of a fault kind. */
export interface FaultKey<
  Type extends keyof KeyValues = keyof KeyValues,
  Field extends string = string,
> {
  readonly type: Type;
  /** The field name in the action and in `schedule.json`, including the unit suffix. */
  readonly field: Field;
  /** The description for the editor schema. */
  readonly description: string;
  /** The default value. A key without a default is required, unless it is omittable. */
  readonly fallback?: KeyValues[Type];
  /** The action has no such field unless the key is given. */
  readonly isOmittable?: boolean;
}

export interface Omittable {
  readonly isOmittable: true;
}

/** The parameters of a fault kind, indexed by their names in a scenario file. */
export type FaultKeys = Readonly<Record<string, FaultKey>>;

/** The action fields that correspond to these keys. */
export type FieldsOf<Keys extends FaultKeys> = {
  readonly [
    Key in keyof Keys as Keys[Key] extends Omittable ? never : Keys[Key]['field']
  ]: KeyValues[Keys[Key]['type']];
} & {
  readonly [
    Key in keyof Keys as Keys[Key] extends Omittable ? Keys[Key]['field'] : never
  ]?: KeyValues[Keys[Key]['type']];
};

/** Declares a required key. */
export function requiredKey<Type extends keyof KeyValues, Field extends string>(
  type: Type,
  field: Field,
  description: string,
): FaultKey<Type, Field> {
  return { type, field, description };
}

/** Declares a key whose absence has a meaning of its own. */
export function omittableKey<Type extends keyof KeyValues, Field extends string>(
  type: Type,
  field: Field,
  description: string,
): FaultKey<Type, Field> & Omittable {
  return { type, field, description, isOmittable: true };
}

/** Declares a key with a default value. */
export function optionalKey<Type extends keyof KeyValues, Field extends string>(
  type: Type,
  field: Field,
  description: string,
  fallback: KeyValues[Type],
): FaultKey<Type, Field> {
  return { type, field, description, fallback };
}
