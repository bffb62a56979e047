import { count, delay, duration } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError } from '../../kit/protocol.ts';

/** How a coordinator of services repeats what is not answered. */
export const serviceRows = {
  retry: delay(
    '100ms',
    'Pause before a request to a service is repeated; it doubles with each repetition.',
  ),
  retryMax: duration('800ms', 'Longest pause between two repetitions.'),
  alertAfter: count(
    3,
    'Repetitions after which an operator is alarmed (mark `alert`); the repetitions go on.',
    [1],
  ),
};

/**
 * Refuses a coordinator without services, and a longest pause that is none.
 * @throws ConfigError with the reason and the fix.
 */
export function refuseUnworkableServices(
  { retryUs, retryMaxUs }: ConfigOf<typeof serviceRows>,
  serverCount: number,
): void {
  if (serverCount < 2)
    throw new ConfigError(
      'topology',
      'one server is a coordinator without services',
      'give the topology at least two servers: the first coordinates, the others are services',
    );
  if (retryMaxUs < retryUs)
    throw new ConfigError(
      'retryMax',
      'the longest time between two repetitions is shorter than the first',
      'write at least retry',
    );
}
