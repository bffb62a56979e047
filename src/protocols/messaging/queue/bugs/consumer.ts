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
  /** The id of the delivery that processed each key. */
  readonly #doneBy = new Map<string, string>();

  protected override seen(delivery: Delivery): boolean {
    const done = this.#doneBy.get(delivery.content.key);
    return done === undefined ? super.seen(delivery) : done === idOf(delivery);
  }
  protected override process(delivery: Delivery, then: (result: Result) => void): void {
    super.process(delivery, then);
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
        this.process(delivery, then);
      });
  }
}

class AckBeforeDurable extends Consumer {
  protected override beforeResponse(then: () => void): void {
    then();
    super.beforeResponse(() => undefined);
  }
}

class AckBeforeProcessing extends Consumer {
  protected override consume(delivery: Delivery, then: (result: Result) => void): void {
    then('done');
    super.consume(delivery, () => undefined);
  }
}

class RejectsWithoutRow extends Consumer {
  protected override reject(): void {
    // The rejection is sent but not recorded.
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
    // A well-meant shutdown sends messages in progress back, although they also remain in their
    // queue.
    for (const delivery of deliveries) this.sendBack(delivery, 'failed');
  }
}

const PERSIST_BEFORE_SEND = 'persist-before-send';

/** Bugs of service B in its inbox, acknowledgements and rejections. */
export const consumerBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'inbox-cleaned-early',
    mutation: 'Deduplication rows are deleted before the last possible redelivery.',
    source: 'NServiceBus documentation',
    caughtBy: ['effectively-once', 'conservation', PERSIST_BEFORE_SEND],
    needs: ['a redelivery after the cleanup'],
    rarity: 'medium',
    classes: { consumer: InboxCleanedEarly },
  },
  {
    id: 'no-inbox',
    mutation: 'B processes every delivery without deduplication.',
    source: 'classic',
    caughtBy: ['effectively-once', 'conservation', PERSIST_BEFORE_SEND],
    needs: ['a redelivery'],
    rarity: 'easy',
    classes: { consumer: NoInbox },
  },
  {
    id: 'known-by-delivery-id',
    mutation: 'B deduplicates by delivery id, which changes with every redelivery.',
    source: 'RocketMQ putBackHalfMsgQueue',
    caughtBy: ['effectively-once', 'conservation'],
    needs: ['a redelivery'],
    rarity: 'easy',
    classes: { consumer: KnownByDeliveryId },
  },
  {
    id: 'checks-before-transaction',
    mutation: 'B checks its inbox outside of the transaction that writes to it.',
    source: 'classic',
    caughtBy: ['effectively-once', 'conservation'],
    needs: ['a duplicate during an fsync'],
    rarity: 'medium',
    classes: { consumer: ChecksBeforeTransaction },
  },
  {
    id: 'ack-before-durable',
    mutation: 'B acknowledges before its local transaction is durable.',
    source: 'classic',
    caughtBy: [PERSIST_BEFORE_SEND, 'offset-behind-work'],
    needs: ['nothing; a power loss exposes it'],
    rarity: 'easy',
    classes: { consumer: AckBeforeDurable },
  },
  {
    id: 'ack-before-processing',
    mutation: 'B acknowledges a message before processing it.',
    source: 'classic',
    caughtBy: [PERSIST_BEFORE_SEND, 'offset-behind-work'],
    needs: ['nothing; a crash exposes it'],
    rarity: 'easy',
    classes: { consumer: AckBeforeProcessing },
  },
  {
    id: 'refuses-without-row',
    mutation: 'B rejects a message permanently without recording that.',
    source: 'derived',
    caughtBy: [PERSIST_BEFORE_SEND, 'offset-behind-work'],
    needs: ['a poison message'],
    rarity: 'easy',
    classes: { consumer: RejectsWithoutRow },
  },
  {
    id: 'acknowledges-the-highest',
    mutation:
      'A concurrent consumer commits the highest finished offset instead of the lowest unfinished one.',
    source: 'confluentinc/confluent-kafka-go#1179',
    caughtBy: ['offset-behind-work'],
    needs: ['two concurrent messages in one queue; a crash exposes it'],
    rarity: 'medium',
    classes: { puller: AcknowledgesTheHighest },
  },
  {
    id: 'sends-back-what-it-loses',
    mutation:
      'A process that loses a queue sends its unfinished messages back, although they also remain in the queue.',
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
