import { fact } from '../../../checker/index.ts';
import type { NodeId } from '../../../sim/index.ts';
import type { MonitorContext } from '../../kit/protocol.ts';
import { aboutLock } from '../../kit/violation-subject.ts';
import { createViolation } from '../../kit/violations.ts';
import { formatMs } from '../common/index.ts';
import type { RedlockConfig } from './config.ts';

/** Even full jitter draws a pause below this share of `retryDelay` only once in 200 retries. */
const MIN_PAUSE_SHARE = 0.01;
/** A notified waiter may sleep until a key expires, which Redis reports in whole milliseconds. */
const MAX_MIN_PAUSE_US = 1_000;
const MAX_HASTY_RETRIES = 6;

/** Checks the pauses of waiters. `retryCount` ends a loop too soon for `traffic-bounded` to see it. */
export class RetryPacing {
  readonly #context: MonitorContext<RedlockConfig>;
  /** The consecutive retries of each client that neither a pause nor a notification preceded. */
  readonly #hasty = new Map<NodeId, number>();
  readonly #failedUs = new Map<NodeId, number>();

  constructor(context: MonitorContext<RedlockConfig>) {
    this.#context = context;
  }

  failed(client: NodeId): void {
    this.#failedUs.set(client, this.#context.nowUs());
  }

  notified(client: NodeId): void {
    this.#hasty.delete(client);
  }

  retries(client: NodeId, key: string): void {
    const { config, nameOf, nowUs, report } = this.#context;
    const minPauseUs = Math.min(MAX_MIN_PAUSE_US, config.retryDelayUs * MIN_PAUSE_SHARE);
    const isHasty = nowUs() - this.#failedUs.get(client)! < minPauseUs;
    const count = isHasty ? (this.#hasty.get(client) ?? 0) + 1 : 0;
    this.#hasty.set(client, count);
    if (count <= MAX_HASTY_RETRIES) return;
    report(
      createViolation(
        'retries-are-paced',
        [client],
        aboutLock(
          key,
          fact`${nameOf(client)} retried lock ${key} ${count} times in a row without a pause; retryDelay is ${formatMs(config.retryDelayUs)}.`,
        ),
      ),
    );
  }
}
