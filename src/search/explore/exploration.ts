import type { OperationRequest } from '../../protocols/kit/protocol.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Bounds } from './bounds.ts';
import type { Lanes } from './mix.ts';
import type { StateHasher } from './state-hasher.ts';

/** Hashes of what a protocol tells of a server. */
export interface ToldServer {
  readonly state: Lanes;
  /** Of all that decides what the server does next; null: only what it was given does. */
  readonly decisive: Lanes | null;
}

/** What is explored: one scenario under one seed, what its clients will ask, and the bounds. */
export interface Exploration {
  readonly scenario: Scenario;
  readonly seed: string;
  readonly bounds: Bounds;
  /** By client: its operations in their order. */
  readonly operations: readonly (readonly OperationRequest[])[];
  /** Compares states, for protocols that tell them. */
  readonly hasher: StateHasher;
  /** Compares what decides the next steps of nodes. */
  readonly decisive: StateHasher;
  /** Hashes of servers, by what they were given; grows. */
  readonly servers: Map<number, ToldServer>;
  /** Names of timers, in the order in which they were met; grows. */
  readonly timers: string[];
}
