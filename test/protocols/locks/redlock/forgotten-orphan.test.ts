import { describe, expect, it } from 'vitest';

import { runText } from '../../run-text.ts';

/**
 * Returns the verdict of `no-forgotten-orphan` for a client that contacts the servers sequentially.
 */
function verdictOf(lines: readonly string[]): string {
  const text = `protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: [c1] }
config: { ttl: 1s, contact: sequential, hold: 10ms, checkBelief: false }
duration: 4s
script: [{ at: 100ms, client: c1, do: increment, key: x }]
${lines.join('\n')}
`;
  const { properties } = runText(text);
  return properties.find(({ name }) => name === 'no-forgotten-orphan')!.verdict;
}

/** Triggers after the release has been sent to the first servers, but before the last ones. */
const MEANWHILE = '{ id: away, when: { mark: released, node: c1 }, after: 2ms';

describe('an orphaned lock key', () => {
  it.each([
    ['paused', `${MEANWHILE}, kind: pause, target: c1, for: 1500ms }`],
    ['killed', `${MEANWHILE}, kind: kill, target: c1, for: 1500ms }`],
  ])('is not a violation if the client was %s during its release', (_, fault) => {
    expect(verdictOf([`faults: [${fault}]`])).toBe('holds');
  });

  it.each(['', `, { id: later, at: 2s, kind: pause, target: c1, for: 100ms }`])(
    'is a violation if the client had time to release it (later faults: none%s)',
    (later) => {
      const deaf =
        '{ id: deaf, at: 0s, kind: messages, from: r5, to: c1, types: [RedisReply], drop: 100%, for: 300ms }';
      expect(verdictOf([`faults: [${deaf}${later}]`, 'bug: release-only-ackers'])).toBe('violated');
    },
  );
});
