import {
  choice,
  duration,
  durationsByName,
  flag,
  period,
  range,
  computedDefault,
} from '../../kit/config/config-rows.ts';
import { ConfigError } from '../../kit/protocol.ts';

/** Config keys for a client's critical section. */
export const workerRows = {
  resourceTimeout: period('1s', 'Timeout for a response from the protected resource.', {
    explain: (ms) =>
      `a network round trip takes more than ${ms} ms, so every operation would time out`,
  }),
  hold: range(['5ms', '20ms'], 'Duration of a critical section.'),
  holds: durationsByName('Duration of the critical section for individual clients.', '{ c1: 9s }'),
  check: choice(
    ['before-write', 'none'],
    'Whether a holder checks that it still holds the lock before it writes.',
  ),
  gap: duration('0ms', 'Delay between that check and the write.'),
};

/** Config keys for fencing and for the belief checks. */
export const checkRows = {
  resourceChecks: flag(
    computedDefault('true if fence is set', ({ config }) => config['fence'] !== 'none'),
    'Whether the resource rejects a fencing token that is lower than one it has seen.',
  ),
  checkBelief: flag(
    true,
    'Whether it is a violation when two clients believe that they hold the lock, which is unavoidable under pauses.',
  ),
};

/**
 * Rejects fencing tokens without a check, and a check without tokens. `sources` lists the values of
 * `fence` that issue tokens.
 * @throws ConfigError
 */
export function validateFencing(
  { fence, resourceChecks }: { readonly fence: string; readonly resourceChecks: boolean },
  sources: readonly string[],
): void {
  if (resourceChecks && fence === 'none')
    throw new ConfigError(
      'resourceChecks',
      'the resource cannot check fencing tokens, because none are issued (fence: none)',
      `set fence: ${sources.join(' or ')}, or resourceChecks: false`,
    );
  if (!resourceChecks && fence !== 'none')
    throw new ConfigError(
      'fence',
      `the tokens of fence: ${fence} protect nothing, because the resource does not check them (resourceChecks: false)`,
      'remove resourceChecks, or set fence: none',
    );
}
