import {
  choice,
  duration,
  durationsByName,
  flag,
  period,
  range,
  workedOut,
} from '../../kit/config/config-rows.ts';
import { ConfigError } from '../../kit/protocol.ts';

/** What a user of locks does between taking a lock and letting go of it. */
export const workerRows = {
  resourceTimeout: period(
    '1s',
    'How long a client waits for an answer of the protected resource.',
    {
      because: (ms) =>
        `an answer takes two ways through the network, more than ${ms} ms: no operation would ever end well`,
    },
  ),
  hold: range(['5ms', '20ms'], 'How long a critical section lasts.'),
  holds: durationsByName('How long the critical sections of single clients last.', '{ c1: 9s }'),
  check: choice(
    ['before-write', 'none'],
    'Whether a holder checks that it still holds the lock before it writes.',
  ),
  gap: duration('0ms', 'Time between that check and the write.'),
};

/** What the run is judged by. */
export const judgedRows = {
  resourceChecks: flag(
    workedOut('true with fencing tokens', ({ config }) => config['fence'] !== 'none'),
    'Whether the resource refuses a write with a smaller fencing token than it has seen.',
  ),
  judgeBelief: flag(
    true,
    'Whether it counts as a violation when two clients believe that they hold the lock; under pauses they do by nature.',
  ),
};

/**
 * Refuses tokens that nobody checks, and checks of tokens that nobody gives out. `sources`: the words of `fence` that
 * give tokens out.
 * @throws ConfigError
 */
export function refuseUselessFence(
  { fence, resourceChecks }: { readonly fence: string; readonly resourceChecks: boolean },
  sources: readonly string[],
): void {
  if (resourceChecks && fence === 'none')
    throw new ConfigError(
      'resourceChecks',
      'the resource cannot check fencing tokens that nobody gives out (fence: none)',
      `set fence: ${sources.join(' or ')}, or resourceChecks: false`,
    );
  if (!resourceChecks && fence !== 'none')
    throw new ConfigError(
      'fence',
      `the resource does not check the fencing tokens of fence: ${fence} (resourceChecks: false): they protect nothing`,
      'leave resourceChecks out, or set fence: none',
    );
}
