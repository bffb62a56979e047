import { CONSISTENCIES } from '../../../checker/index.ts';
import type { Risk } from '../../kit/definition/checks.ts';
import { selectFaults } from '../../../sim/index.ts';
import { choice, delay, duration, flag } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError } from '../../kit/protocol.ts';

/** Configuration keys for clients of a replicated store and for the handling of their requests. */
export const clientOptions = {
  sessions: flag(
    true,
    'Whether clients open sessions, so that a retried command takes effect only once.',
  ),
  sessionExpiry: duration(
    '0s',
    'Idle time, measured by log timestamps, after which a session expires; 0s disables expiry.',
  ),
  requests: choice(
    ['redirect', 'forward'],
    'Whether a follower redirects a client to the leader or forwards the request.',
  ),
  operationTimeout: duration(
    '2s',
    'Time after which a client abandons an operation; the outcome of a write is then unknown.',
  ),
  attemptTimeout: delay(
    '200ms',
    'Time that a client waits for a response before it tries another server.',
  ),
  retryBackoff: duration('20ms', 'Time that a client waits before it retries a rejected request.'),
};

/** Client settings. Durations are in microseconds. */
export interface ClientConfig extends Pick<
  ConfigOf<typeof clientOptions>,
  'sessions' | 'operationTimeoutUs' | 'attemptTimeoutUs' | 'retryBackoffUs'
> {
  /** Read mode. With `log`, reads go through the log like any other command. */
  readonly reads: string;
  /** True if every server serves reads, so that the client need not stick to the leader. */
  readonly followerReads: boolean;
}

/** @throws ConfigError if the client settings contradict each other. */
export function validateClientConfig({
  sessions,
  sessionExpiryUs,
  attemptTimeoutUs,
  operationTimeoutUs,
}: Omit<ConfigOf<typeof clientOptions>, 'requests'>): void {
  if (sessionExpiryUs > 0 && !sessions)
    throw new ConfigError(
      'sessionExpiry',
      'sessions are disabled, so none can expire',
      'set sessions: true',
    );
  if (attemptTimeoutUs > operationTimeoutUs)
    throw new ConfigError(
      'attemptTimeout',
      'attemptTimeout is longer than operationTimeout',
      'set it to at most operationTimeout',
    );
}

export const STALE_READ_PROPERTIES: readonly string[] = [
  'linearizable',
  'sequential',
  'reads-are-fresh',
  'answers-follow-the-log',
];

export function listClientRisks(
  { sessions, requests, reads }: ConfigOf<typeof clientOptions> & { readonly reads: string },
  hasLocalReads: boolean,
): Risk[] {
  const copies: Risk = {
    settings: ['sessions'],
    reason: 'a copy of a request is executed again (sessions: false)',
    properties: ['linearizable', 'sequential', 'failures-have-no-effect', 'answers-follow-the-log'],
    assumption: 'requests are not duplicated',
    // A server that forwards a request may copy it too.
    faults: selectFaults(
      requests === 'forward' ? ['duplicates-messages'] : ['duplicates-messages', 'hits-clients'],
    ),
  };
  const stale: Risk = {
    settings: ['reads'],
    reason: `a server answers reads without asking the others (reads: ${reads})`,
    properties: [...new Set(['linearizable', ...CONSISTENCIES])],
  };
  return [...(sessions ? [] : [copies]), ...(hasLocalReads ? [stale] : [])];
}
