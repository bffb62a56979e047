import { ServiceReplica, type RaftConfig } from '../../../consensus/raft/index.ts';
import type { Txn, TxnOutcome } from './txn.ts';
import { ZnodeTree, zxidOf } from './znode-tree.ts';

export interface ReplicaConfig extends RaftConfig {
  /** The sequence number of the first sequential child of each znode. */
  readonly firstSequence: number;
}

/** A Raft server whose log carries ZooKeeper transactions. */
export class Replica extends ServiceReplica<Txn, TxnOutcome, ZnodeTree> {
  declare readonly config: ReplicaConfig;

  get tree(): ZnodeTree {
    return this.state;
  }

  /** The zxid of the last transaction that this server has applied. */
  get zxid(): number {
    const index = this.lastApplied;
    return index === 0 ? 0 : zxidOf({ term: this.log.termAt(index)!, index });
  }

  protected override createState(): ZnodeTree {
    return new ZnodeTree(this.config.firstSequence);
  }
}
