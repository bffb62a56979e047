import type { NodeId } from '../../../../sim/index.ts';
import { Broker } from '../broker/broker.ts';
import type { Half } from '../broker/broker-state.ts';
import type { EndTx } from '../messages.ts';
import type { ServerClasses } from '../node.ts';
import type { Content } from '../records.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class NeverChecks extends Broker {
  protected override checkBack(): void {
    // The transaction check service is disabled.
  }
}

class ImmunityUsesUpChecks extends Broker {
  protected override immune(half: Half): boolean {
    const immune = super.immune(half);
    if (immune) this.write({ kind: 'checked', half: half.half });
    return immune;
  }
}

class CheckLoopAborts extends Broker {
  protected override checkBack(): void {
    try {
      super.checkBack();
    } catch (error) {
      // The next round starts with the same half message and aborts there again.
      this.env.log(() => String(error));
    }
  }
  protected override discard({ content }: Half): void {
    throw new Error(`cannot move ${content.key} to the queue of discarded half messages`);
  }
}

class LateEndAccepted extends Broker {
  protected override lateEnd(half: string, verdict: EndTx['verdict']): void {
    if (verdict !== 'unknown') this.op(half, verdict === 'commit' ? 'committed' : 'rolledBack');
  }
}

class EndTwicePutTwice extends Broker {
  readonly #contents = new Map<string, Content>();

  protected override end(half: Half, commit: boolean): void {
    this.#contents.set(half.half, half.content);
    super.end(half, commit);
  }
  protected override lateEnd(half: string, verdict: EndTx['verdict']): void {
    // This does not check whether the op queue already contains the half message.
    const content = this.#contents.get(half);
    if (verdict === 'commit' && content !== undefined) this.put(content, half, () => undefined);
  }
}

class SameMillisecondSkipped extends Broker {
  #scannedUs = 0;

  protected override checkBack(): void {
    super.checkBack();
    this.#scannedUs = this.env.monotonicUs() - this.config.immunityUs;
  }
  protected override immune(half: Half): boolean {
    // Older messages count as already checked and younger ones wait for the next round. Rounding to
    // milliseconds makes some fall into neither round.
    const bornMs = Math.floor(half.createdUs / 1_000);
    const scanned = bornMs <= Math.floor(this.#scannedUs / 1_000) && half.checks === 0;
    return scanned || super.immune(half);
  }
}

class EndsWithoutItsMessage extends Broker {
  protected override end(half: Half, commit: boolean): void {
    // The queue rejects the message while the replica is unreachable, but the half message is still
    // resolved.
    if (commit && this.replicaLags()) this.op(half.half, 'committed');
    else super.end(half, commit);
  }
}

class ChecksWithAnyProducer extends Broker {
  #checkCount = 0;

  protected override checkTarget(): NodeId {
    this.#checkCount += 1;
    return this.roles.producers[this.#checkCount % this.roles.producers.length]!;
  }
}

class EndBeforeMessage extends Broker {
  protected override end(half: Half, commit: boolean): void {
    if (!commit) {
      super.end(half, commit);
      return;
    }
    this.op(half.half, 'committed');
    this.log.force(() => {
      this.put(half.content, half.half, () => undefined);
    });
  }
}

/** Broker bugs in resolving and checking half messages. */
export const halfBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'end-before-message',
    mutation: 'The broker persists the outcome of a half message before the message itself.',
    source: 'the inverse of RocketMQ EndTransactionProcessor',
    caughtBy: ['message-once', 'no-loss'],
    needs: ['a broker crash between the two writes'],
    rarity: 'medium',
    classes: { broker: EndBeforeMessage },
  },
  {
    id: 'never-checks',
    mutation: 'The broker never checks back on unresolved half messages.',
    source: 'classic',
    caughtBy: ['no-loss'],
    needs: ['a lost EndTx'],
    rarity: 'easy',
    classes: { broker: NeverChecks },
  },
  {
    id: 'immunity-uses-up-checks',
    mutation: 'Scanning a half message that is still too young counts as a check.',
    source: 'apache/rocketmq#8311',
    caughtBy: ['checked-in-full'],
    needs: ['a lost EndTx; an immunity longer than all checks together'],
    rarity: 'easy',
    classes: { broker: ImmunityUsesUpChecks },
    setup: { config: { immunity: '2s', checkInterval: '50ms' } },
  },
  {
    id: 'check-loop-aborts',
    mutation:
      'A half message that cannot be discarded aborts every check round before the later messages.',
    source: 'apache/rocketmq#9500, #1568',
    caughtBy: ['no-loss'],
    needs: ['a half message with no checks left'],
    rarity: 'medium',
    classes: { broker: CheckLoopAborts },
    setup: { config: { immunity: '1ms', checkInterval: '20ms', checkMax: 1 } },
  },
  {
    id: 'late-end-accepted',
    mutation: 'The broker changes the outcome of an already resolved half message.',
    source: 'derived',
    caughtBy: ['half-ends-once'],
    needs: ['a rollback after a commit'],
    rarity: 'hard',
    classes: { broker: LateEndAccepted },
    setup: { config: { immunity: '1ms', checkInterval: '5ms' } },
  },
  {
    id: 'end-twice-put-twice',
    mutation: 'A duplicate EndTx queues the message again.',
    source: 'apache/rocketmq#5574',
    caughtBy: ['message-once'],
    needs: ['a duplicate'],
    rarity: 'easy',
    classes: { broker: EndTwicePutTwice },
  },
  {
    id: 'same-millisecond-skipped',
    mutation:
      'A half message created in the same millisecond as the end of the last check round is never checked.',
    source: 'apache/rocketmq#544',
    caughtBy: ['no-loss'],
    needs: ['a lost EndTx for a half message from that millisecond'],
    rarity: 'hard',
    classes: { broker: SameMillisecondSkipped },
    setup: { config: { immunity: '2ms', checkInterval: '3ms', localTx: '1ms' } },
  },
  {
    id: 'ends-without-its-message',
    mutation:
      'The queue rejects the message while the replica is unreachable, but the half message is still resolved.',
    source: 'apache/rocketmq#7709',
    caughtBy: ['no-loss'],
    needs: ['synchronous replication; a slow or lost replica'],
    rarity: 'medium',
    classes: { broker: EndsWithoutItsMessage },
    setup: { serverNames: ['a', 'mq', 'mq2', 'b'], config: { replicas: 1, replication: 'sync' } },
  },
  {
    id: 'asks-any-producer',
    mutation:
      'Services with different databases share one producer group, so the broker checks with any of them.',
    source: 'RocketMQ, constraints of transactional messages',
    caughtBy: ['no-loss', 'no-phantom', 'persist-before-send'],
    needs: ['two services; a lost EndTx'],
    rarity: 'easy',
    classes: { broker: ChecksWithAnyProducer },
    setup: { serverNames: ['a', 'a2', 'mq', 'b'], config: { producers: 2 } },
  },
];
