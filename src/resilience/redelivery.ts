const SECOND_US = 1_000_000;
const MINUTE_US = 60 * SECOND_US;

/** The retry policy of a queue for a message that its consumer fails to process. */
export interface RedeliveryOptions {
  /** The total number of delivery attempts. */
  readonly attempts: number;
  /** The delay after each failure. The last value applies to all later failures. */
  readonly pausesUs: readonly number[];
  /** Whether the message stays at the head of the queue and blocks the later ones. */
  readonly keepsPlace: boolean;
  /** Whether the message is dead-lettered (`set-aside`) or dropped after the last attempt. */
  readonly atLast: 'set-aside' | 'dropped';
}

const RETRY_SOON_US = 50_000;

/** The default redelivery settings of well-known message brokers and clients. */
export const REDELIVERY_PRESETS = {
  /**
   * A Kafka consumer that commits offsets only after processing, and retries from the same offset.
   */
  kafka: { attempts: Infinity, pausesUs: [RETRY_SOON_US], keepsPlace: true, atLast: 'dropped' },
  /**
   * Spring Kafka 3, DefaultErrorHandler with SeekUtils.DEFAULT_BACK_OFF: ten attempts without a
   * delay, then the failure is only logged.
   */
  'spring-kafka': { attempts: 10, pausesUs: [0], keepsPlace: true, atLast: 'dropped' },
  /**
   * RocketMQ 5, DefaultMQPushConsumer.maxReconsumeTimes and the broker's messageDelayLevel from
   * level 3 on.
   */
  rocketmq: {
    attempts: 17,
    pausesUs: [
      10 * SECOND_US,
      30 * SECOND_US,
      ...[1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 20, 30, 60, 120].map((minutes) => minutes * MINUTE_US),
    ],
    keepsPlace: false,
    atLast: 'set-aside',
  },
  /** RabbitMQ 4, quorum queues: a delivery limit of 20, with a dead-letter exchange. */
  rabbitmq: { attempts: 21, pausesUs: [0], keepsPlace: true, atLast: 'set-aside' },
} as const satisfies Record<string, RedeliveryOptions>;

/** The name of an entry in `REDELIVERY_PRESETS`. */
export type RedeliveryPreset = keyof typeof REDELIVERY_PRESETS;

/**
 * The result of `nextDelivery()`: deliver the message again after a pause, set it aside in a
 * dead-letter queue, or drop it.
 */
export type NextDelivery =
  | { readonly kind: 'again'; readonly pauseUs: number }
  | { readonly kind: RedeliveryOptions['atLast'] };

/** Returns what a queue does with a message after `failed` delivery attempts. */
export function nextDelivery(
  { attempts, pausesUs, atLast }: RedeliveryOptions,
  failed: number,
): NextDelivery {
  if (failed >= attempts) return { kind: atLast };
  return { kind: 'again', pauseUs: pausesUs[Math.min(failed, pausesUs.length) - 1]! };
}
