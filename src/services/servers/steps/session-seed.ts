import { RandomStream } from '../../../sim/index.ts';

/** The modulus of MySQL's `rand()`. */
export const SESSION_SEED_LIMIT = 0x3fff_ffff;

/**
 * Returns the seed of a session's random functions. Connection numbers repeat after a restart and
 * on each replica, so the time of the login keeps generated ids from repeating with them.
 */
export function getSessionSeed(serverSeed: number, connection: number, nowUs: number): number {
  const random = new RandomStream(String(serverSeed), `session ${connection} at ${nowUs}`);
  return random.below(SESSION_SEED_LIMIT);
}
