import { ServiceReplica, type RaftConfig } from '../../../consensus/raft/index.ts';
import type { Txn, TxnOutcome } from './txn.ts';
import { ZnodeTree, zxidOf } from './znode-tree.ts';

export interface ReplicaConfig extends RaftConfig {
  /** The number that the first sequential child of every node gets. */
  readonly firstSequence: number;
}

/** A Raft server whose log carries ZooKeeper transactions. */
export class Replica extends ServiceReplica<Txn, TxnOutcome, ZnodeTree> {
  declare readonly config: ReplicaConfig;

  get tree(): ZnodeTree {
    return this.state;
  }

  /** The last transaction applied here. */
  get zxid(): number {
    const index = this.lastApplied;
    return index === 0 ? 0 : zxidOf({ term: this.log.termAt(index)!, index });
  }

  protected override createState(): ZnodeTree {
    return new ZnodeTree(this.config.firstSequence);
  }
}
