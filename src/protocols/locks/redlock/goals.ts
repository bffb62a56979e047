import { isError, type ObservedKey, type Reply } from '../../../redis/index.ts';
import type { MonitorContext } from '../../kit/protocol.ts';
import type { FeatureLog, Grant } from '../common/index.ts';
import type { RedlockConfig } from './config.ts';

/** The situations that a campaign must reach, each with the opportunities that it may need. */
export const GOALS = {
  'expired lock of a live holder': 40,
  'lock renewed beyond its TTL': 40,
  'lock saved in the background': 20,
  'notification of a waiter': 40,
  'grant to a queued waiter': 40,
  'grant of several keys': 20,
  'grant with a fencing token': 40,
  'lock kept for lockAtLeast': 40,
  'request rejected by a full server': 40,
} as const;

export type Goal = keyof typeof GOALS;

/** Derives the opportunities for the goals, and the effects of the features, from a run's events. */
export class GoalTracker {
  readonly #config: RedlockConfig;
  readonly #nowUs: () => number;
  readonly #features: FeatureLog<Goal>;
  /** When a rival was first refused each held lock, or Infinity. */
  readonly #refusedUs = new Map<string, number>();
  readonly #queued = new Set<string>();
  /** The expected number of attempts that have met a full server. */
  #fullAttempts = 0;

  constructor({ config, nowUs }: MonitorContext<RedlockConfig>, features: FeatureLog<Goal>) {
    this.#config = config;
    this.#nowUs = nowUs;
    this.#features = features;
  }

  decided(key: string, isWon: boolean): void {
    const { memory, neighbour } = this.#config.redis;
    const canFill = memory.policy === 'noeviction' && memory.maxBytes > 0 && neighbour !== null;
    if (canFill && neighbour.valueBytes > memory.maxBytes && this.#nowUs() > neighbour.everyUs)
      this.#fullAttempts += neighbour.ttlUs / neighbour.everyUs;
    if (this.#fullAttempts > 2) this.#features.note('request rejected by a full server');
    if (!isWon && this.#refusedUs.get(key) === Infinity) this.#refusedUs.set(key, this.#nowUs());
  }

  granted({ id, key, token }: Grant, keys: readonly string[]): void {
    const { fence, alsoLocks } = this.#config;
    this.#refusedUs.set(key, Infinity);
    if (fence !== 'none') this.#features.note('grant with a fencing token', token !== null);
    if ((alsoLocks[key]?.length ?? 0) > 0)
      this.#features.note('grant of several keys', keys.length > 1);
    if (this.#queued.delete(id)) this.#features.note('grant to a queued waiter', true);
  }

  released({
    keys,
    beganUs,
    extensions,
  }: {
    keys: readonly string[];
    beganUs: number;
    extensions: number;
  }): void {
    const { ttlUs, activeExpiryUs, lockAtLeastUs, nodeTimeoutUs, retryCount, wait, fair } =
      this.#config;
    const heldUs = this.#nowUs() - beganUs;
    if (!fair && extensions === 0 && heldUs > ttlUs + activeExpiryUs)
      this.#features.note('expired lock of a live holder');
    if (heldUs < lockAtLeastUs) this.#features.note('lock kept for lockAtLeast');
    const firstUs = this.#refusedUs.get(keys[0]!) ?? Infinity;
    this.#refusedUs.delete(keys[0]!);
    // A rival needs the time to subscribe, and the retries to outlast the holder.
    if (firstUs + nodeTimeoutUs > this.#nowUs() || heldUs > ttlUs || retryCount < 2) return;
    if (wait === 'notify') this.#features.note('notification of a waiter');
    if (fair && retryCount === Infinity) this.#features.note('grant to a queued waiter');
  }

  stored({ remainingMs }: ObservedKey, isReleased: boolean): void {
    if (isReleased && (remainingMs ?? Infinity) <= Math.ceil(this.#config.lockAtLeastUs / 1_000))
      this.#features.note('lock kept for lockAtLeast', true);
  }

  queued(values: readonly string[]): void {
    for (const value of values) this.#queued.add(value);
  }

  replySent(reply: Reply): void {
    if (isError(reply) && reply.error.startsWith('OOM '))
      this.#features.note('request rejected by a full server', true);
  }
}
