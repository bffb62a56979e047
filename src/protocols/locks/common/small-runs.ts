import type { SmallRun } from '../../kit/protocol.ts';

/** Returns a script in which c1, c2 and so on each increment the counter, at these times. */
export function contendAt(...times: readonly string[]): SmallRun['script'] {
  return times.map((at, index) => ({ at, client: `c${index + 1}`, do: 'increment' }));
}

/** Spares a small run the wait for the first leader of its ensemble. */
export const FIRST_ELECTION = { at: '1us', kind: 'fire-timer', timer: 'election', target: 'n1' };

/** Pauses the first holder between its read and its write. */
export function pauseHolder(duration: string): NonNullable<SmallRun['faults']>[number] {
  return { when: { mark: 'acquired' }, after: '8ms', for: duration, kind: 'pause', target: 'c1' };
}
