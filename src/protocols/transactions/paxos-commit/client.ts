import type { NodeId } from '../../../sim/engine/env.ts';
import { CommitClient } from '../two-phase/index.ts';
import type { ClientContext } from '../../kit/protocol.ts';
import { groupSize, type PaxosConfig } from './config.ts';

/** Bank client for Paxos Commit, where the rows are on the servers that follow the commit group. */
export class PaxosClient extends CommitClient {
  readonly #groupSize: number;

  constructor(context: ClientContext<PaxosConfig>) {
    super(context);
    this.#groupSize = groupSize(context.config);
  }

  protected override managers(): readonly NodeId[] {
    return this.context.servers.slice(this.#groupSize);
  }
}
