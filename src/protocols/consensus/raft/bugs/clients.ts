import { KeyValueMachine, StoreClient, type Command } from '../../key-value/index.ts';
import type { Outcome, PlantedBug } from '../../../kit/protocol.ts';
import { KeyValueReplica } from '../key-value-replica.ts';
import type { RaftConfig } from '../config.ts';
import type { RaftClasses } from '../node.ts';

/** Deduplicates commands only on the leader, so followers apply a retried command again. */
class DedupInLeaderMachine extends KeyValueMachine {
  readonly #leads: () => boolean;

  constructor(config: RaftConfig, leads: () => boolean) {
    super(config.sessionExpiryUs);
    this.#leads = leads;
  }

  protected override isDuplicate(command: Command, lastSequence: number): boolean {
    return this.#leads() && super.isDuplicate(command, lastSequence);
  }
}

class DedupInLeaderOnly extends KeyValueReplica {
  protected override createMachine(): KeyValueMachine {
    return new DedupInLeaderMachine(this.config, () => this.role === 'leader');
  }
}

class LocalClockMachine extends KeyValueMachine {
  readonly #clock: () => number;

  constructor(config: RaftConfig, clock: () => number) {
    super(config.sessionExpiryUs);
    this.#clock = clock;
  }

  protected override now(): number {
    return this.#clock();
  }
}

class SessionsExpireByLocalClock extends KeyValueReplica {
  protected override createMachine(): KeyValueMachine {
    return new LocalClockMachine(this.config, () => this.port.wallUs());
  }
}

class ReplyByIndexOnly extends KeyValueReplica {
  protected override abandonWaiting(): void {
    // Bug: the clients keep waiting for any entry to be applied at their index.
  }

  protected override isProposedEntry(): boolean {
    return true;
  }
}

class RejectionIsFinal extends StoreClient {
  protected override mayAcceptCopy(): boolean {
    return false;
  }
}

class ExpiryIsFinal extends StoreClient {
  protected override mayHaveAppliedCopy(): boolean {
    return false;
  }
}

class TransferNeverTimesOut extends KeyValueReplica {
  protected override transferTimedOut(): void {
    // Bug: the leader waits forever for the target to take over.
  }
}

class StickinessBlocksTransfer extends KeyValueReplica {
  protected override protectsLeader(): boolean {
    return this.config.stickyLeader && this.leaderIsAlive();
  }
}

class StaleTimeoutNow extends KeyValueReplica {
  protected override mayCampaignNow(): boolean {
    return this.role !== 'leader';
  }
}

class PreVoteTermIgnored extends KeyValueReplica {
  protected override learnTermFromPreVote(): void {
    // Bug: the higher term in a pre-vote reply is ignored.
  }
}

class TimeoutIsFailure extends StoreClient {
  protected override outcome(...args: Parameters<StoreClient['outcome']>): Outcome {
    const outcome = super.outcome(...args);
    return outcome.type === 'info' ? { type: 'fail', error: 'timed out' } : outcome;
  }
}

/**
 * Simulates a bug in history recording, not in Raft: every seventh returned value is recorded
 * incorrectly.
 */
class CorruptsHistory extends StoreClient {
  #responses = 0;

  protected override report(token: number, outcome: Outcome): void {
    const hasValue = outcome.type === 'ok' && outcome.value !== null && outcome.value !== undefined;
    if (hasValue) this.#responses += 1;
    const wrong = hasValue && this.#responses % 7 === 0;
    super.report(token, wrong ? { ...outcome, value: 'never written' } : outcome);
  }
}

/** Bugs in the client and operator interfaces (Raft §8; dissertation §3.10, §6.3, §9.6). */
export const clientBugs: readonly PlantedBug<RaftClasses>[] = [
  {
    id: 'dedup-in-leader-only',
    mutation: 'Only the leader deduplicates commands.',
    source: 'curvine#676',
    caughtBy: ['deterministic-apply', 'exactly-once'],
    needs: ['client timeouts', 'crash'],
    rarity: 'medium',
    classes: { core: DedupInLeaderOnly },
  },
  {
    id: 'sessions-expire-by-local-clock',
    mutation: 'Each server expires sessions by its local clock.',
    source: 'dissertation §6.3',
    caughtBy: ['deterministic-apply', 'exactly-once'],
    needs: ['sessionExpiry', 'clock drift'],
    rarity: 'medium',
    classes: { core: SessionsExpireByLocalClock },
  },
  {
    id: 'reply-by-index-only',
    mutation: 'A client is acknowledged when any command is applied at its log index.',
    source: 'MIT kvraft classic',
    caughtBy: ['answers-are-committed', 'linearizable'],
    needs: ['partition'],
    rarity: 'medium',
    classes: { core: ReplyByIndexOnly },
  },
  {
    id: 'transfer-never-times-out',
    mutation: 'After a failed leadership transfer, the leader rejects proposals forever.',
    source: 'etcd TestLeaderTransferTimeout',
    caughtBy: ['logs-converge', 'liveness'],
    needs: ['leadership transfer', 'partition'],
    rarity: 'easy',
    classes: { core: TransferNeverTimesOut },
  },
  {
    id: 'stickiness-blocks-transfer',
    mutation: 'Leader stickiness also blocks the election that a leadership transfer starts.',
    source: 'hashicorp/raft docs, divergence',
    caughtBy: ['handovers-succeed', 'liveness'],
    needs: ['stickyLeader', 'leadership transfer'],
    rarity: 'easy',
    classes: { core: StickinessBlocksTransfer },
  },
  {
    id: 'stale-timeout-now',
    mutation: 'A server campaigns on any TimeoutNow, even a stale one or as a learner.',
    source: 'openraft#1805',
    caughtBy: ['roles-follow-membership', 'liveness'],
    needs: ['leadership transfer', 'delays', 'membership change'],
    rarity: 'medium',
    classes: { core: StaleTimeoutNow },
  },
  {
    id: 'pre-vote-term-ignored',
    mutation: 'A server ignores the higher term in a rejected pre-vote.',
    source: 'openraft#1796, canonical/raft#279, etcd#8501',
    caughtBy: ['leader-within-bound', 'liveness'],
    needs: ['preVote', 'crash', 'partition'],
    rarity: 'hard',
    classes: { core: PreVoteTermIgnored },
  },
  {
    id: 'timeout-is-failure',
    mutation: 'The client reports a timed-out operation as failed.',
    source: 'RedisRaft Jepsen report',
    caughtBy: ['failures-have-no-effect', 'linearizable'],
    needs: ['client timeouts'],
    rarity: 'easy',
    classes: { client: TimeoutIsFailure },
  },
  {
    id: 'rejection-is-failure',
    mutation:
      'A client reports a write as failed when every server rejected it, although a copy can still arrive.',
    source: 'a bug that this implementation had',
    caughtBy: ['failures-have-no-effect', 'linearizable'],
    needs: ['no leader for a whole operation', 'a late copy of the request'],
    rarity: 'hard',
    classes: { client: RejectionIsFinal },
  },
  {
    id: 'expiry-is-failure',
    mutation:
      'A client reports a write as failed when its session has expired, although a copy was applied before.',
    source: 'a bug that this implementation had',
    caughtBy: ['failures-have-no-effect', 'linearizable'],
    needs: ['sessionExpiry', 'a lost reply', 'a late copy of the request'],
    rarity: 'hard',
    classes: { client: ExpiryIsFinal },
  },
  {
    id: 'history-tells-otherwise',
    mutation:
      'The recorded history differs from what the clients received (a simulator bug, not a Raft bug).',
    source: 'planted to show that the witness and the history checker cross-check each other',
    caughtBy: ['checkers-agree', 'linearizable'],
    needs: [],
    rarity: 'easy',
    classes: { client: CorruptsHistory },
  },
];
