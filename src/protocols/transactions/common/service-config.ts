import { count, delay, duration } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError } from '../../kit/protocol.ts';

/** Configuration keys for a coordinator's retries of service calls. */
export const retryOptions = {
  retry: delay(
    '100ms',
    'Initial delay before a request to a service is retried; it doubles with each retry.',
  ),
  retryMax: duration('800ms', 'Maximum delay between retries.'),
  alertAfter: count(
    3,
    'Number of retries after which the coordinator emits the mark `alert`; it keeps retrying.',
    [1],
  ),
};

/** @throws ConfigError if the topology has no service, or `retryMax` is less than `retry`. */
export function validateServiceConfig(
  { retryUs, retryMaxUs }: ConfigOf<typeof retryOptions>,
  serverCount: number,
): void {
  if (serverCount < 2)
    throw new ConfigError(
      'topology',
      'there is only one server, so the coordinator has no services',
      'use at least two servers: the first is the coordinator, and the others are services',
    );
  if (retryMaxUs < retryUs)
    throw new ConfigError(
      'retryMax',
      'retryMax is shorter than retry, the initial delay',
      'set it to at least retry',
    );
}
