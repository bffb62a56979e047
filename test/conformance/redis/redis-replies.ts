/** A TTL that expires between two blocks of commands. */
export const SHORT_MS = 400;
export const LONG_MS = 100_000;

/** Dates in the future of both servers. The last is the maximum, in milliseconds and in seconds. */
export const DATES_MS = ['9000000000000', '9000000000500', '9223372036854775807'];
export const DATES_S = ['9000000000', '9000000001', '9223372036854775'];

/**
 * Formats a reply for comparison. TTLs are reduced to a category, because they depend on server
 * speed. Status replies become strings, because ioredis does not distinguish them.
 */
export function normalizeReply(command: readonly string[], reply: unknown): string {
  const integer = integerIn(reply);
  if (integer !== null && integer > 0) {
    const kind = kindOfTime(command, integer);
    if (kind !== null) return kind;
  }
  const status = typeof reply === 'object' && reply !== null && 'simple' in reply;
  // Remove the script hash that Redis appends to errors.
  return JSON.stringify(status ? reply.simple : reply).replace(
    / script: [0-9a-f]{40}, on @user_script:1\./,
    '',
  );
}

function integerIn(reply: unknown): number | null {
  if (typeof reply === 'number') return reply;
  const isLarge = typeof reply === 'object' && reply !== null && 'integer' in reply;
  return isLarge ? Number(reply.integer) : null;
}

/**
 * Returns the category of a time reply, or null if the integer is not a time or is the same on
 * every server.
 */
function kindOfTime([verb = '', name]: readonly string[], integer: number): string | null {
  const word = verb.toUpperCase();
  const dates = word === 'PEXPIRETIME' ? DATES_MS : word === 'EXPIRETIME' ? DATES_S : null;
  if (dates !== null) return dates.some((date) => Number(date) === integer) ? null : 'a date';
  const unitMs = word === 'TTL' ? 1_000 : word === 'PTTL' || name === 'try-acquire' ? 1 : null;
  if (unitMs === null) return null;
  if (integer * unitMs <= SHORT_MS) return 'short';
  return integer * unitMs <= LONG_MS ? 'long' : 'far';
}
