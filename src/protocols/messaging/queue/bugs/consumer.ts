import { Consumer } from '../consumer.ts';
import type { Delivery, Result } from '../messages.ts';
import type { ServerClasses } from '../node.ts';
import { Puller } from '../puller.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class InboxCleanedEarly extends Consumer {
  protected override retentionUs(): number {
    return 0;
  }
}

class NoInbox extends Consumer {
  protected override seen(): boolean {
    return false;
  }
}

class KnownByDeliveryId extends Consumer {
  /** The delivery that carried a key out. */
  readonly #doneBy = new Map<string, string>();

  protected override seen(delivery: Delivery): boolean {
    const done = this.#doneBy.get(delivery.content.key);
    return done === undefined ? super.seen(delivery) : done === idOf(delivery);
  }
  protected override carryOut(delivery: Delivery, then: (result: Result) => void): void {
    super.carryOut(delivery, then);
    const { key } = delivery.content;
    if (this.inbox.has(key)) this.#doneBy.set(key, idOf(delivery));
  }
}

function idOf({ queue, offset, attempt }: Delivery): string {
  return `${queue}/${offset}/${attempt}`;
}

class ChecksBeforeTransaction extends Consumer {
  protected override consume(delivery: Delivery, then: (result: Result) => void): void {
    if (this.seen(delivery)) this.confirm(delivery.content.key, then);
    else
      this.log.force(() => {
        this.carryOut(delivery, then);
      });
  }
}

class AckBeforeDurable extends Consumer {
  protected override beforeAnswer(then: () => void): void {
    then();
    super.beforeAnswer(() => undefined);
  }
}

class AckBeforeProcessing extends Consumer {
  protected override consume(delivery: Delivery, then: (result: Result) => void): void {
    then('done');
    super.consume(delivery, () => undefined);
  }
}

class RefusesWithoutRow extends Consumer {
  protected override refuse(): void {
    // The answer says it; no row does.
  }
}

class AcknowledgesTheHighest extends Puller {
  #highest = 0;

  protected override doneBelow(_done: number, finished: number[]): number {
    this.#highest = Math.max(...finished) + 1;
    return this.#highest;
  }
}

class SendsBackWhatItLoses extends Puller {
  protected override lost(deliveries: readonly Delivery[]): void {
    // A shutdown that means well: what is in hand goes back, and stays in its queue as well.
    for (const delivery of deliveries) this.sendBack(delivery, 'failed');
  }
}

const TALK = 'durable-before-talk';

/** Bugs of service B: the inbox, the acknowledgement, the refusal. */
export const consumerBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'inbox-cleaned-early',
    mutation: 'Rows that recognise a repeated message go before the last repetition.',
    source: 'NServiceBus documentation',
    caughtBy: ['effectively-once', 'conservation', TALK],
    needs: ['a redelivery later than the cleaning'],
    rarity: 'medium',
    classes: { consumer: InboxCleanedEarly },
  },
  {
    id: 'no-inbox',
    mutation: 'B carries out every delivery.',
    source: 'classic',
    caughtBy: ['effectively-once', 'conservation', TALK],
    needs: ['a redelivery'],
    rarity: 'easy',
    classes: { consumer: NoInbox },
  },
  {
    id: 'known-by-delivery-id',
    mutation:
      'B recognises a repeated message by the number of its delivery, which is new each time.',
    source: 'RocketMQ putBackHalfMsgQueue',
    caughtBy: ['effectively-once', 'conservation'],
    needs: ['a redelivery'],
    rarity: 'easy',
    classes: { consumer: KnownByDeliveryId },
  },
  {
    id: 'checks-before-transaction',
    mutation: 'B looks into its inbox before the transaction that writes into it.',
    source: 'classic',
    caughtBy: ['effectively-once', 'conservation'],
    needs: ['a duplicate while the disk is at work'],
    rarity: 'medium',
    classes: { consumer: ChecksBeforeTransaction },
  },
  {
    id: 'ack-before-durable',
    mutation: 'B acknowledges before its local transaction is on disk.',
    source: 'classic',
    caughtBy: [TALK, 'offset-behind-work'],
    needs: ['nothing; power loss makes it visible'],
    rarity: 'easy',
    classes: { consumer: AckBeforeDurable },
  },
  {
    id: 'ack-before-processing',
    mutation: 'B acknowledges what it has not done yet.',
    source: 'classic',
    caughtBy: [TALK, 'offset-behind-work'],
    needs: ['nothing; a crash makes it visible'],
    rarity: 'easy',
    classes: { consumer: AckBeforeProcessing },
  },
  {
    id: 'refuses-without-row',
    mutation: 'B gives a message up and keeps no row that says so.',
    source: 'derived',
    caughtBy: [TALK, 'offset-behind-work'],
    needs: ['a poison message'],
    rarity: 'easy',
    classes: { consumer: RefusesWithoutRow },
  },
  {
    id: 'acknowledges-the-highest',
    mutation:
      'A consumer that works on several messages at once reports the highest it has finished.',
    source: 'confluentinc/confluent-kafka-go#1179',
    caughtBy: ['offset-behind-work'],
    needs: ['two messages at work in one queue; a crash makes it visible'],
    rarity: 'medium',
    classes: { puller: AcknowledgesTheHighest },
  },
  {
    id: 'sends-back-what-it-loses',
    mutation:
      'A process that loses a queue sends its unfinished messages back, and they stay in the queue too.',
    source: 'apache/rocketmq#7182',
    caughtBy: ['sent-back-when-failed'],
    needs: ['two processes of B, one of them restarted or paused'],
    rarity: 'medium',
    classes: { puller: SendsBackWhatItLoses },
    setup: {
      serverNames: ['a', 'mq', 'b', 'w1', 'w2'],
      config: { workers: 2, memberTimeout: '1100ms' },
    },
  },
];
