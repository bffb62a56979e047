import type { NodeId } from '../../../../sim/engine/env.ts';
import { Broker } from '../broker/broker.ts';
import type { Half } from '../broker/broker-state.ts';
import type { EndTx } from '../messages.ts';
import type { ServerClasses } from '../node.ts';
import type { Content } from '../records.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class NeverChecks extends Broker {
  protected override checkBack(): void {
    // The check service is off.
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
      // The next round begins with the same half message, and ends there again.
      this.env.log(() => String(error));
    }
  }
  protected override discard({ content }: Half): void {
    throw new Error(`${content.key} cannot be put into the queue of discarded half messages`);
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
    // Whether the op queue has the half message already is not looked at.
    const content = this.#contents.get(half);
    if (verdict === 'commit' && content !== undefined) this.put(content, half, () => undefined);
  }
}

class SameMillisecondSkipped extends Broker {
  #lookedUs = 0;

  protected override checkBack(): void {
    super.checkBack();
    this.#lookedUs = this.env.monotonicUs() - this.config.immunityUs;
  }
  protected override immune(half: Half): boolean {
    // Older than the last round: looked at. Younger: next time. In whole milliseconds, some are neither.
    const bornMs = Math.floor(half.bornUs / 1_000);
    const looked = bornMs <= Math.floor(this.#lookedUs / 1_000) && half.checks === 0;
    return looked || super.immune(half);
  }
}

class EndsWithoutItsMessage extends Broker {
  protected override end(half: Half, commit: boolean): void {
    // The queue takes no message while the replica is away; the half message ends all the same.
    if (commit && this.replicaLags()) this.op(half.half, 'committed');
    else super.end(half, commit);
  }
}

class AsksAnyProducer extends Broker {
  #asked = 0;

  protected override checkTarget(): NodeId {
    this.#asked += 1;
    return this.roles.producers[this.#asked % this.roles.producers.length]!;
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

/** Bugs of the broker with half messages: how they end, and the checks. */
export const halfBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'end-before-message',
    mutation: 'The broker notes the end of a half message on disk before the message itself.',
    source: 'the inverse of RocketMQ EndTransactionProcessor',
    caughtBy: ['message-once', 'no-loss'],
    needs: ['broker crash between'],
    rarity: 'medium',
    classes: { broker: EndBeforeMessage },
  },
  {
    id: 'never-checks',
    mutation: 'The broker never asks how a half message ended.',
    source: 'classic',
    caughtBy: ['no-loss'],
    needs: ['a lost EndTx'],
    rarity: 'easy',
    classes: { broker: NeverChecks },
  },
  {
    id: 'immunity-uses-up-checks',
    mutation: 'Every look at a half message that is still too young counts as a check.',
    source: 'apache/rocketmq#8311',
    caughtBy: ['checked-in-full'],
    needs: ['a lost EndTx; an immunity longer than the checks take'],
    rarity: 'easy',
    classes: { broker: ImmunityUsesUpChecks },
    setup: { config: { immunity: '2s', checkInterval: '50ms' } },
  },
  {
    id: 'check-loop-aborts',
    mutation:
      'One half message that cannot be discarded ends every round of checks before those behind it.',
    source: 'apache/rocketmq#9500, #1568',
    caughtBy: ['no-loss'],
    needs: ['a half message whose checks are used up'],
    rarity: 'medium',
    classes: { broker: CheckLoopAborts },
    setup: { config: { immunity: '1ms', checkInterval: '20ms', checkMax: 1 } },
  },
  {
    id: 'late-end-accepted',
    mutation: 'The broker changes the end of a half message that has ended.',
    source: 'derived',
    caughtBy: ['half-ends-once'],
    needs: ['a rollback after a commit'],
    rarity: 'hard',
    classes: { broker: LateEndAccepted },
    setup: { config: { immunity: '1ms', checkInterval: '5ms' } },
  },
  {
    id: 'end-twice-put-twice',
    mutation: 'An EndTx that comes again puts the message into its queue again.',
    source: 'apache/rocketmq#5574',
    caughtBy: ['message-once'],
    needs: ['a duplicate'],
    rarity: 'easy',
    classes: { broker: EndTwicePutTwice },
  },
  {
    id: 'same-millisecond-skipped',
    mutation:
      'A half message born in the very millisecond where the last round of checks ended is in no round.',
    source: 'apache/rocketmq#544',
    caughtBy: ['no-loss'],
    needs: ['a lost EndTx of a half message of that millisecond'],
    rarity: 'hard',
    classes: { broker: SameMillisecondSkipped },
    setup: { config: { immunity: '2ms', checkInterval: '3ms', localTx: '1ms' } },
  },
  {
    id: 'ends-without-its-message',
    mutation:
      'The queue refuses the message while the replica is away, and the half message ends all the same.',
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
      'Services with different databases are one producer group: the broker checks with any of them.',
    source: 'RocketMQ, constraints of transactional messages',
    caughtBy: ['no-loss', 'no-phantom'],
    needs: ['two services; a lost EndTx'],
    rarity: 'easy',
    classes: { broker: AsksAnyProducer },
    setup: { serverNames: ['a', 'a2', 'mq', 'b'], config: { producers: 2 } },
  },
];
