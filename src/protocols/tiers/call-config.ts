import {
  BALANCER_POLICIES,
  BREAKER_PRESETS,
  EJECTION_PRESETS,
  type BreakerPreset,
} from '../../resilience/index.ts';
import { choice, count, duration, flag, period } from '../kit/config/config-rows.ts';
import type { ConfigOf } from '../kit/config/config-table.ts';
import { names } from './config-names.ts';

const breakers = Object.keys(BREAKER_PRESETS) as BreakerPreset[];
const ejections = Object.keys(EJECTION_PRESETS) as (keyof typeof EJECTION_PRESETS)[];

/** The settings for calls from one tier to another. */
export const callTable = {
  keys: names(
    'Keys that are routed to this tier; by default, all keys that are not routed elsewhere.',
    '[x, y]',
  ),
  timeout: period('1s', 'Timeout for a response; the called tier keeps working on the request.'),
  breaker: choice(
    ['none', ...breakers],
    'Circuit breaker, with the default settings of the named library.',
  ),
  maxConcurrency: count(
    0,
    'Bulkhead: maximum number of concurrent requests, above which calls are rejected; 0 means no limit.',
  ),
  attempts: count(1, 'Total number of attempts per request.', [1, 10]),
  pause: duration(
    '100ms',
    'Maximum backoff before the second attempt; it doubles with each retry.',
  ),
  retryBudget: count(0, 'Maximum number of retries per 100 requests; 0 means no limit.'),
  balancer: choice(BALANCER_POLICIES, 'Load balancing policy among stateless servers.'),
  ejection: choice(
    ['none', ...ejections],
    'Outlier ejection of failing servers, with the defaults of Envoy, nginx or twemproxy.',
  ),
  everyone: flag(
    false,
    'Whether a read fans out to all servers of the tier and waits for the slowest.',
  ),
  hedgeAfter: duration(
    '0s',
    'Time after which a read is also sent to another server with the same data, or to its shard again, and the first response wins; 0s disables hedging.',
  ),
};

export type CallConfig = ConfigOf<typeof callTable>;
