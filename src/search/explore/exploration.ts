import type { OperationRequest } from '../../protocols/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import type { Bounds } from './bounds.ts';
import type { HashPair } from './mix.ts';
import type { StateHasher } from './state-hasher.ts';

/** Hashes of the server state that a protocol exposes. */
export interface ServerHashes {
  readonly state: HashPair;
  /**
   * A hash of everything that determines the server's next actions, or null if only its inputs do.
   */
  readonly decisive: HashPair | null;
}

/** The input of an exploration: a scenario, a seed, the client operations and the bounds. */
export interface Exploration {
  readonly scenario: Scenario;
  /** The declarations of the original scenario. */
  readonly declared: Scenario['declared'];
  /** The declared properties that a step can violate. The search continues until each is decided. */
  readonly awaited: readonly string[];
  readonly seed: string;
  readonly bounds: Bounds;
  /** Each client's operations, in order. */
  readonly operations: readonly (readonly OperationRequest[])[];
  /** Hashes the states that a protocol exposes. */
  readonly hasher: StateHasher;
  /** Hashes the data that determines a node's next actions. */
  readonly decisive: StateHasher;
  /** A cache of server hashes, keyed by the server's input hash. */
  readonly servers: Map<number, ServerHashes>;
  /** The timer names, in the order in which they were first seen. */
  readonly timers: string[];
}
