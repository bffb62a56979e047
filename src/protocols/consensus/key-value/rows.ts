import { choice, delay, duration, flag } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError } from '../../kit/protocol.ts';

/** How clients of a replicated store ask, and what its servers do with them. */
export const clientRows = {
  sessions: flag(
    true,
    'Whether clients open sessions, so that a command that is sent again takes effect once.',
  ),
  sessionExpiry: duration(
    '0s',
    'Time, by the log, after which an unused session is dropped; 0s never.',
  ),
  requests: choice(
    ['redirect', 'forward'],
    'What a follower does with the request of a client: name the leader, or hand it on.',
  ),
  operationTimeout: duration(
    '2s',
    'Time after which a client gives an operation up; the effect of a write is then unknown.',
  ),
  attemptTimeout: delay(
    '200ms',
    'Time after which a client that has no answer tries another server.',
  ),
  retryBackoff: duration('20ms', 'Pause of a client after a refusal.'),
};

/** What the client goes by. Durations in µs. */
export interface ClientConfig extends Pick<
  ConfigOf<typeof clientRows>,
  'sessions' | 'operationTimeoutUs' | 'attemptTimeoutUs' | 'retryBackoffUs'
> {
  /** `log`: reads are commands like any other. */
  readonly reads: string;
  /** Whether any server answers reads, so that there is no reason to look for the leader. */
  readonly followerReads: boolean;
}

/** @throws ConfigError */
export function refuseUselessClient({
  sessions,
  sessionExpiryUs,
  attemptTimeoutUs,
  operationTimeoutUs,
}: Omit<ConfigOf<typeof clientRows>, 'requests'>): void {
  if (sessionExpiryUs > 0 && !sessions)
    throw new ConfigError('sessionExpiry', 'there are no sessions to expire', 'set sessions: true');
  if (attemptTimeoutUs > operationTimeoutUs)
    throw new ConfigError(
      'attemptTimeout',
      'one attempt may take longer than the whole operation',
      'write at most operationTimeout',
    );
}
