import type { DiskError, Message, NodeEnv, NodeId, NodeProgram } from '../../../sim/index.ts';
import { StoreClient } from '../key-value/index.ts';
import type { RaftConfig } from './config.ts';
import { KeyValueReplica } from './key-value-replica.ts';
import type { Membership } from './membership.ts';
import type { RaftMessage } from './messages.ts';
import type { RaftObserver } from './observer.ts';
import { Operator } from './operator.ts';
import { plantLog } from './planted-logs.ts';
import type { RaftPort } from './port.ts';
import { StepMarks } from './step-marks.ts';

/** Constructor of the correct replica or of a subclass with a planted bug. */
export type RaftClass = new (
  port: RaftPort,
  config: RaftConfig,
  initial: Membership,
  observer: RaftObserver | null,
) => KeyValueReplica;

/** The classes that a run instantiates. */
export interface RaftClasses {
  readonly core: RaftClass;
  readonly client: typeof StoreClient;
}

export const CORRECT: RaftClasses = { core: KeyValueReplica, client: StoreClient };

/**
 * Returns the initial membership: the first servers of the topology are voters, and the next are
 * learners.
 */
export function initialMembership(servers: readonly NodeId[], config: RaftConfig): Membership {
  const voters = servers.slice(0, config.voters);
  const learners = servers.slice(config.voters, config.voters + config.learners);
  return { voters, outgoing: null, learners };
}

/** Adapts a Raft server to the simulator's node interface. The protocol rules are in `raft.ts`. */
export class RaftNode implements NodeProgram {
  readonly raft: KeyValueReplica;
  readonly operator: Operator;
  readonly #env: NodeEnv;

  constructor(
    env: NodeEnv,
    config: RaftConfig,
    servers: readonly NodeId[],
    observer: RaftObserver | null,
    core: RaftClass = KeyValueReplica,
    markOnDemand?: NodeEnv['mark'],
  ) {
    this.#env = env;
    this.raft = new core(env, config, initialMembership(servers, config), observer);
    if (markOnDemand !== undefined) this.raft.steps = new StepMarks(this.raft, markOnDemand);
    this.operator = new Operator(env, this.raft, servers);
  }

  onStart(): void {
    const { logs } = this.raft.config;
    if (logs.length > 0 && this.#env.incarnation === 1)
      plantLog(this.#env.disk, logs, this.raft.id);
    this.raft.start();
    this.operator.start();
  }

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    this.raft.step(from, message as RaftMessage, replyTo);
  }

  onTimer(name: string): void {
    if (!this.operator.onTimer(name)) this.raft.timeout(name);
  }

  onSynced(_token: number, error: DiskError | null): void {
    this.raft.synced(error);
  }
}
