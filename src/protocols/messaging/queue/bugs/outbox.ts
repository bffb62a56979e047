import { Consumer } from '../consumer.ts';
import type { Delivery, Result } from '../messages.ts';
import type { ServerClasses } from '../node.ts';
import { Outbox, type OutboxRow } from '../outbox.ts';
import { Relay } from '../relay.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class MarkedBeforeSent extends Relay {
  protected override send(row: OutboxRow): void {
    this.host.markSent(row.content.key);
    super.send(row);
  }
}

class PolledById extends Outbox {
  #last = 0;

  protected override due(committed: (key: string) => boolean): readonly OutboxRow[] {
    // `WHERE id > last` misses a transaction that began earlier, and so has a lower id, but commits
    // later.
    return super.due(committed).filter(({ id }) => id > this.#last);
  }
  override sent(key: string): readonly string[] {
    this.#last = Math.max(this.#last, this.unsent.get(key)?.id ?? 0);
    return super.sent(key);
  }
}

class ClaimsRows extends Outbox {
  protected override claimOf({ content }: OutboxRow): string {
    return content.key;
  }
}

class StateOfTheAccount extends Outbox {
  override sent(key: string): readonly string[] {
    // Delivery is tracked per account, so rows that were added in the meantime also count as sent.
    const account = this.unsent.get(key)?.content.shardKey;
    const rows = [...this.unsent.values()].filter(({ content }) => content.shardKey === account);
    return rows.map(({ content }) => content.key);
  }
}

class PublishesAgain extends Consumer {
  #published = 0;

  protected override consume(delivery: Delivery, then: (result: Result) => void): void {
    const { key, producer } = delivery.content;
    this.#published += 1;
    // This runs outside of the inbox transaction, so it repeats for every duplicate.
    if (this.inbox.get(key) === 'credited')
      this.publish(producer, key, `${key}~${this.#published}`);
    super.consume(delivery, then);
  }
}

/** Bugs in the outbox, its relay, and the receipts that B publishes. */
export const outboxBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'outbox-marked-before-sent',
    mutation: 'The relay marks a row as sent before the broker has acknowledged it.',
    source: 'classic',
    caughtBy: ['every-row-sent', 'outbox-order'],
    needs: ['outbox mode; a lost message'],
    rarity: 'easy',
    classes: { relay: MarkedBeforeSent },
    setup: { serverNames: ['a', 'mq', 'b'], config: { mode: 'outbox' } },
  },
  {
    id: 'outbox-polled-by-id',
    mutation:
      'The relay polls for ids above the last one seen, although ids are assigned when a transaction begins.',
    source: 'event-driven.io, ordering in a Postgres outbox',
    caughtBy: ['every-row-sent', 'outbox-order'],
    needs: [
      'outbox mode; two concurrent transactions that commit in the opposite order of their start',
    ],
    rarity: 'easy',
    classes: { outbox: PolledById },
    setup: {
      serverNames: ['a', 'mq', 'b'],
      config: { mode: 'outbox', localTx: ['1ms', '40ms'], relayEvery: '10ms' },
    },
  },
  {
    id: 'outbox-claimed-by-row',
    mutation: 'Relays claim individual rows, so two rows of one account can be in flight at once.',
    source: 'FOR UPDATE SKIP LOCKED',
    caughtBy: ['outbox-order'],
    needs: ['outbox mode with two relays'],
    rarity: 'easy',
    classes: { outbox: ClaimsRows },
    setup: {
      serverNames: ['a', 'r1', 'r2', 'mq', 'b'],
      config: { mode: 'outbox', relays: 2, relayEvery: '10ms' },
    },
  },
  {
    id: 'outbox-state-of-the-account',
    mutation:
      'Delivery is tracked per account instead of per row, so rows added during a delivery count as sent.',
    source: 'MassTransit/MassTransit#5339',
    caughtBy: ['outbox-order', 'every-row-sent'],
    needs: ['outbox mode; a transfer while another one from the same account is in flight'],
    rarity: 'easy',
    classes: { outbox: StateOfTheAccount },
    setup: { serverNames: ['a', 'mq', 'b'], config: { mode: 'outbox', relayEvery: '10ms' } },
  },
  {
    id: 'publishes-again',
    mutation:
      'B publishes its receipt outside of the inbox transaction, so a redelivery publishes a second one.',
    source: 'MassTransit/MassTransit#3791',
    caughtBy: ['one-receipt'],
    needs: ['receipts; a redelivery'],
    rarity: 'easy',
    classes: { consumer: PublishesAgain },
    setup: { config: { receipts: true } },
  },
];
