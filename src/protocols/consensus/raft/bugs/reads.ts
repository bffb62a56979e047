import type { Caller } from '../../key-value/index.ts';
import { KeyValueReplica } from '../key-value-replica.ts';
import type { RaftClasses } from '../node.ts';
import type { Echo } from '../raft.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class LocalLeaderRead extends KeyValueReplica {
  protected override readsUnchecked(): boolean {
    return true;
  }
}

class ReadBeforeOwnTermCommit extends KeyValueReplica {
  protected override knowsCommitted(): boolean {
    return true;
  }
}

class ReadBeforeQuorum extends KeyValueReplica {
  protected override confirmedRound(): number {
    return this.round;
  }
}

class StaleRoundEchoed extends KeyValueReplica {
  protected override echo({ round, session }: Echo): Echo {
    return { round, session };
  }
}

class TicketReused extends KeyValueReplica {
  #ticket = 0;

  protected override newTicket(): number {
    this.#ticket = (this.#ticket % 4) + 1;
    return this.#ticket;
  }
}

class ReadBeforeApply extends KeyValueReplica {
  protected override hasApplied(): boolean {
    return true;
  }
}

class LocalFollowerRead extends KeyValueReplica {
  protected override followerRead(caller: Caller, key: string): void {
    this.serveRead(caller, key, this.observer?.acknowledgedIndex() ?? 0, false);
  }
}

class LeaseFromAcknowledgement extends KeyValueReplica {
  protected override leaseStart(): number {
    return this.port.monotonicUs();
  }
}

class LeaseWithoutMargin extends KeyValueReplica {
  protected override leaseLengthUs(): number {
    return this.config.electionTimeoutMinUs;
  }
}

class LeaseKeptDuringTransfer extends KeyValueReplica {
  protected override leaseRevoked(): boolean {
    return false;
  }
}

class LeaseWithoutStickiness extends KeyValueReplica {
  protected override protectsLeader(): boolean {
    return false;
  }
}

class ReadCacheWithoutKey extends KeyValueReplica {
  #cached: unknown = null;
  #reads = 0;

  protected override serveRead(caller: Caller, key: string, floor: number, leased: boolean): void {
    this.observer?.readServed(this, key, this.lastApplied, floor, leased);
    this.observer?.acknowledged(this, this.lastApplied, null);
    this.#reads += 1;
    if (this.#reads % 4 !== 0 || this.#cached === null) this.#cached = this.machine.read(key);
    this.reply(caller, 'ok', this.#cached);
  }
}

class ReadCacheKept extends KeyValueReplica {
  readonly #cached = new Map<string, { readonly value: unknown; left: number }>();

  protected override serveRead(caller: Caller, key: string, floor: number, leased: boolean): void {
    const cached = this.#cached.get(key);
    if (cached === undefined || cached.left === 0) {
      this.#cached.set(key, { value: this.machine.read(key), left: 8 });
      super.serveRead(caller, key, floor, leased);
      return;
    }
    cached.left -= 1;
    this.observer?.acknowledged(this, this.lastApplied, null);
    this.reply(caller, 'ok', cached.value);
  }
}

/** Bugs in reads that bypass the log (dissertation §6.4). */
export const readBugs: readonly PlantedBug<RaftClasses>[] = [
  {
    id: 'local-leader-read',
    mutation: 'A leader serves reads without confirming that it is still the leader.',
    source: 'aphyr 316 (etcd, Consul)',
    caughtBy: ['reads-are-fresh', 'linearizable'],
    needs: ['partition', 'pause'],
    rarity: 'medium',
    classes: { core: LocalLeaderRead },
  },
  {
    id: 'read-before-own-term-commit',
    mutation:
      'A new leader uses its commit index as the read index before it has committed an entry in its term.',
    source: 'etcd#7331, tikv#6340, tikv#9239',
    caughtBy: ['reads-are-fresh', 'linearizable'],
    needs: ['crash', 'delays', 'partition'],
    rarity: 'medium',
    classes: { core: ReadBeforeOwnTermCommit },
  },
  {
    id: 'read-before-quorum',
    mutation:
      'A leader serves a read when it sends the heartbeat, not when a quorum acknowledges it.',
    source: 'd-engine#381',
    caughtBy: ['reads-are-fresh', 'linearizable'],
    needs: ['partition', 'pause'],
    rarity: 'medium',
    classes: { core: ReadBeforeQuorum },
  },
  {
    id: 'read-ticket-reused',
    mutation: 'A follower reuses read ids, so a late response releases a newer read.',
    source: 'etcd#20418, etcd-io/raft#397',
    caughtBy: ['reads-are-fresh', 'linearizable', 'answers-follow-the-log'],
    needs: ['followerReads', 'delays', 'reordering', 'pause'],
    rarity: 'hard',
    classes: { core: TicketReused },
  },
  {
    id: 'read-before-apply',
    mutation: 'A follower serves a read before it has applied the log up to the read index.',
    source: 'dissertation §6.4',
    caughtBy: ['reads-are-fresh', 'linearizable'],
    needs: ['followerReads', 'delays'],
    rarity: 'medium',
    classes: { core: ReadBeforeApply },
  },
  {
    id: 'local-follower-read',
    mutation: 'A follower serves reads from its local state.',
    source: 'dissertation §6.4',
    caughtBy: ['reads-are-fresh', 'linearizable'],
    needs: ['followerReads', 'delays'],
    rarity: 'easy',
    classes: { core: LocalFollowerRead },
  },
  {
    id: 'lease-from-acknowledgement',
    mutation: 'The lease starts when the acknowledgements arrive, not when the heartbeat was sent.',
    source: 'yugabyte#16',
    caughtBy: ['lease-is-exclusive', 'reads-are-fresh'],
    needs: ['reads: lease', 'delays', 'partition'],
    rarity: 'hard',
    classes: { core: LeaseFromAcknowledgement },
  },
  {
    id: 'lease-without-margin',
    mutation: 'The lease has no margin for clock drift.',
    source: 'tikv#964, etcd#6005',
    caughtBy: ['lease-is-exclusive', 'reads-are-fresh'],
    needs: ['reads: lease', 'clock drift', 'partition'],
    rarity: 'hard',
    classes: { core: LeaseWithoutMargin },
  },
  {
    id: 'lease-kept-during-transfer',
    mutation: 'A leader keeps serving lease reads after it has sent TimeoutNow.',
    source: 'tikv#1593, openraft#1747',
    caughtBy: ['lease-is-exclusive', 'reads-are-fresh'],
    needs: ['reads: lease', 'leadership transfer'],
    rarity: 'medium',
    classes: { core: LeaseKeptDuringTransfer },
  },
  {
    id: 'lease-without-stickiness',
    mutation: 'Followers grant votes while the leader still holds a read lease.',
    source: 'raft-rs#141, nebula#5351',
    caughtBy: ['lease-is-exclusive', 'reads-are-fresh', 'terms-settle'],
    needs: ['reads: lease', 'one-way partition'],
    rarity: 'medium',
    classes: { core: LeaseWithoutStickiness },
  },
  {
    id: 'stale-round-echoed',
    mutation:
      'The rejection of a request from an earlier term echoes its round, which confirms later reads.',
    source: 'a bug that this implementation had',
    caughtBy: ['reads-are-fresh', 'linearizable', 'lease-is-exclusive'],
    needs: ['a late heartbeat', 'a leader that restarts and wins again', 'a partition'],
    rarity: 'hard',
    classes: { core: StaleRoundEchoed },
  },
  {
    id: 'read-cache-without-key',
    mutation: 'Every fourth read returns the result of the previous read, regardless of the key.',
    source: 'classic',
    caughtBy: ['values-were-written', 'answers-follow-the-log', 'linearizable'],
    needs: [],
    rarity: 'easy',
    classes: { core: ReadCacheWithoutKey },
  },
  {
    id: 'read-cache-kept',
    mutation: 'A leader serves reads from a cache that writes do not invalidate.',
    source: 'classic',
    caughtBy: ['answers-follow-the-log', 'linearizable'],
    needs: [],
    rarity: 'easy',
    classes: { core: ReadCacheKept },
  },
];
