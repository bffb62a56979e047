import { Broker } from '../broker/broker.ts';
import { Replica } from '../broker/replica.ts';
import type { Delivery } from '../messages.ts';
import type { ServerClasses } from '../node.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class ReplicaGapStays extends Broker {
  protected override countMirrored(known: number, reported: number): number {
    return Math.max(known, reported);
  }
}

class AlignmentEndsRetries extends Broker {
  protected override countReplicated(mirrored: number): number {
    return mirrored;
  }
}

class SilentDeadLetters extends Broker {
  protected override alarm(): void {
    // The dead-letter queue is not monitored.
  }
}

class RespondsBeforeFlush extends Broker {
  protected override whenDurable(then: () => void): void {
    then();
    this.log.force(() => undefined);
  }
}

class XorBackoff extends Broker {
  protected override pauseUs(attempt: number): number {
    // The bug: `^` is XOR, not exponentiation.
    return this.config.retryTableUs[(attempt - 2) ^ 2] ?? super.pauseUs(attempt);
  }
}

class ResumesAfterLastDelivery extends Broker {
  readonly #delivered = new Map<string, number>();

  protected override delivered(group: number, { queue, offset }: Delivery): void {
    this.#delivered.set(`${group}/${queue}`, offset + 1);
  }
  protected override startOffset(group: number, queue: number): number {
    return this.#delivered.get(`${group}/${queue}`) ?? super.startOffset(group, queue);
  }
}

class ReplicaForgetsEpoch extends Replica {
  protected override getLoggedEpoch(): number {
    return 0;
  }
}

const PERSIST_BEFORE_SEND = 'persist-before-send';

/** Broker bugs in flushing, redelivery, rebalancing and dead letters. */
export const brokerBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'silent-dead-letters',
    mutation: 'Dead letters raise no alert.',
    source: 'classic',
    caughtBy: ['consumed-in-the-end', 'no-loss'],
    needs: ['a poison message'],
    rarity: 'easy',
    classes: { broker: SilentDeadLetters },
    setup: { config: { onDead: 'alarm', retryTable: ['20ms', '50ms'] } },
  },
  {
    id: 'answers-before-flush',
    mutation: 'The broker responds before the fsync although synchronous flush is configured.',
    source: 'RocketMQ ASYNC_FLUSH',
    caughtBy: [PERSIST_BEFORE_SEND],
    needs: ['nothing; a power loss exposes it'],
    rarity: 'easy',
    classes: { broker: RespondsBeforeFlush },
  },
  {
    id: 'xor-backoff',
    mutation: 'The redelivery delay is computed with XOR instead of a power.',
    source: 'RocketMQ TransactionalMessageServiceImpl',
    caughtBy: ['retry-spacing'],
    needs: ['a message that fails three times'],
    rarity: 'easy',
    classes: { broker: XorBackoff },
  },
  {
    id: 'takes-over-where-the-other-was',
    mutation:
      'After a rebalance, a queue resumes after the last delivered message instead of the committed offset.',
    source: 'rebalance overlap',
    caughtBy: ['consumed-in-the-end', 'queue-order', 'offset-behind-work'],
    needs: ['a process of B that pauses or crashes with messages in progress'],
    rarity: 'medium',
    classes: { broker: ResumesAfterLastDelivery },
    setup: {
      serverNames: ['a', 'mq', 'b', 'w1', 'w2'],
      config: { workers: 2, ordered: true, memberTimeout: '1100ms', retryTable: ['20ms', '50ms'] },
    },
  },
  {
    id: 'replica-forgets-epoch',
    mutation:
      'A restarted replica follows a late message of an earlier broker epoch, and drops confirmed entries.',
    source: 'a bug that this implementation had',
    caughtBy: ['no-loss', 'consumed-in-the-end', PERSIST_BEFORE_SEND],
    needs: [
      'a message that outlives restarts of the broker and the replica',
      'a power loss of the broker',
    ],
    rarity: 'medium',
    classes: { replica: ReplicaForgetsEpoch },
    setup: {
      serverNames: ['a', 'mq', 'mq2', 'b'],
      config: { replicas: 1, replication: 'sync', flush: 'async', flushEvery: '3s' },
      faults: [
        {
          id: 'copies',
          at: '0s',
          kind: 'late',
          types: ['Replicate'],
          duplicate: '100%',
          delay: '2s',
          for: '300ms',
        },
        { id: 'new-epoch', at: '400ms', kind: 'kill', target: 'mq', for: '10ms' },
        { id: 'away', at: '1s', kind: 'kill', target: 'b', for: '2s' },
        { id: 'power', at: '1800ms', kind: 'power-loss', target: 'mq', for: '1s' },
        { id: 'restart', at: '1850ms', kind: 'kill', target: 'mq2', for: '10ms' },
      ],
    },
  },
  {
    id: 'alignment-ends-retries',
    mutation:
      'A broker stops resending entries that its replica has but never confirmed, and waits forever.',
    source: 'a bug that this implementation had',
    caughtBy: ['consumed-in-the-end', 'every-row-sent'],
    needs: ['replication: sync', 'a lost confirmation before and after an alignment'],
    rarity: 'hard',
    classes: { broker: AlignmentEndsRetries },
    setup: {
      serverNames: ['a', 'mq', 'mq2', 'b'],
      config: { mode: 'outbox', replicas: 1, replication: 'sync' },
      faults: [
        { at: '0s', for: '2s', kind: 'messages', types: ['Replicated'], drop: '100%' },
        { at: '1900ms', kind: 'kill', target: 'mq2', for: '200ms' },
        {
          when: { message: 'Aligned', on: 'sent', nth: 2 },
          for: '50ms',
          kind: 'messages',
          types: ['Replicate'],
          drop: '100%',
          mayMiss: true,
        },
      ],
    },
  },
  {
    id: 'replica-gap-stays',
    mutation: 'A broker never resends the entries that its replica has lost.',
    source: 'a bug that this implementation had',
    caughtBy: ['consumed-in-the-end', 'every-row-sent'],
    needs: ['flush: async', 'a power loss at the replica', 'a late copy of the first Replicate'],
    rarity: 'hard',
    classes: { broker: ReplicaGapStays },
    setup: {
      serverNames: ['a', 'mq', 'mq2', 'b'],
      config: { mode: 'outbox', replicas: 1, replication: 'sync', flush: 'async' },
      faults: [
        {
          at: '0s',
          kind: 'message',
          type: 'Replicate',
          from: 'mq',
          to: 'mq2',
          nth: 1,
          arrives: ['40ms', '420ms'],
        },
        { at: '400ms', kind: 'power-loss', target: 'mq2', for: '5ms' },
      ],
    },
  },
];
