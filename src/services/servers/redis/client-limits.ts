import type { RedisServer } from './redis-server.ts';

/** The default `client-output-buffer-limit` for subscribers. Other clients have none. */
const MAX_OUTPUT_BYTES = 32 * 1024 * 1024;
const MAX_LASTING_OUTPUT_BYTES = 8 * 1024 * 1024;
const LASTING_US = 60_000_000;

/** `clientsCron`: drops idle clients after `timeout`, and subscribers that do not keep up. */
export function enforceClientLimits({ env, sessions, parameters }: RedisServer): void {
  const nowUs = env.monotonicUs();
  const timeoutUs = parameters.getNumber('timeout') * 1_000_000;
  for (const session of sessions.values()) {
    if (session.isSubscribed) {
      const { unsentBytes } = session.connection;
      if (unsentBytes < MAX_LASTING_OUTPUT_BYTES) session.laggingSinceUs = null;
      else session.laggingSinceUs ??= nowUs;
      const isLasting = nowUs - (session.laggingSinceUs ?? nowUs) > LASTING_US;
      if (isLasting || unsentBytes >= MAX_OUTPUT_BYTES) session.connection.reset();
    } else if (session.waiting !== null || session.postponed !== null) session.activeUs = nowUs;
    else if (timeoutUs > 0 && nowUs - session.activeUs > timeoutUs) session.isClosing = true;
  }
}
