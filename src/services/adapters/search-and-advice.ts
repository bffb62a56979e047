// The search settings of an adapter, and the fixes that name its options.

import type { RunSubject } from '../../scenario/model/subject.ts';
import { fact, type Fact } from '../../util/index.ts';

/** A run starts Node.js processes, so an adapter gets far fewer runs than a protocol. */
export const ADAPTER_SEARCH: NonNullable<RunSubject['searchSettings']> = {
  maxShrinkRuns: 1_000,
  maxShrinkEvents: 500_000,
  maxNearbyRuns: 24,
  maxAdversaryRuns: 80,
  isCostly: true,
  hasEqualServers: true,
  // The speed of the library is unknown.
  minSuccesses: 10,
  // No other runs test a failover.
  quorumCorePpm: 500_000,
  adversarySeeds: 3,
  // Too few runs for random faults to form a pattern.
  patternPpm: 400_000,
  extraFaults: ['reset-connections'],
};

export const ADAPTER_ADVICE: NonNullable<RunSubject['advice']> = {
  stalledQuorum: fact`A majority must serve the clients alone. If the design needs every server, set adapter.quorum to 'all'.`,
  noQuorum: "write `heal: all`, or set `adapter.quorum` to 'majority'",
  noFinalWrite: 'set `adapter.finalWrite` to an operation that always succeeds',
};

export const STICKY_SESSIONS: Fact = fact`If the store promises this level only to a client that stays with one server, set adapter.sessions to 'sticky'.`;
