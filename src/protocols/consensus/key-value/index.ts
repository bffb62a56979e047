/**
 * Overview: The replicated key-value store that Raft and Multi-Paxos share. It consists of a
 * deterministic state machine with client sessions (state-machine.ts), a retrying client
 * (client.ts) and a queue of linearizable reads (reads.ts). witness.ts checks linearizability by
 * using the log as the order of operations.
 */
export { StoreClient } from './client.ts';
export { responseInvariants, STALE_READS_SKIPPED } from './invariants.ts';
export type { ClientReply, ClientRequest, ForwardReply, ForwardRequest } from './messages.ts';
export { ReadQueue } from './reads.ts';
export type { Caller, PendingRead } from './reads.ts';
export {
  clientOptions,
  listClientRisks,
  STALE_READ_PROPERTIES,
  validateClientConfig,
} from './client-config.ts';
export { describeCommand, KeyValueMachine } from './state-machine.ts';
export type { ApplyResult, Command, StateMachine } from './state-machine.ts';
export { CONSENSUS_METRICS, ConsensusStatistics } from './statistics.ts';
export { Witness } from './witness.ts';
export type { WitnessedOperation } from './witness.ts';
export { addValueFields } from './value-fields.ts';
export { FOCUS_FAULTS } from './focus-faults.ts';
export {
  appendAt,
  CLIENT_VARIANTS,
  createLocalReadsRun,
  ELECTION_RUN,
  FAILOVER_RUN,
  FIRST_ELECTION,
  READ_AT_TAKEOVER,
  RESTART_RUN,
} from './small-runs.ts';
