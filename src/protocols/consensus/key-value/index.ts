/** What replicated stores of keys and values share, whatever agrees on the order of their commands. */
export { StoreClient } from './client.ts';
export { answerInvariants } from './invariants.ts';
export type { ClientReply, ClientRequest, ForwardReply, ForwardRequest } from './messages.ts';
export { Reads } from './reads.ts';
export type { Caller, PendingRead } from './reads.ts';
export { clientRows, refuseUselessClient } from './rows.ts';
export { describeCommand, KeyValueMachine } from './state-machine.ts';
export type { ApplyResult, Command, StateMachine } from './state-machine.ts';
export { Witness } from './witness.ts';
export type { WitnessedOperation } from './witness.ts';
