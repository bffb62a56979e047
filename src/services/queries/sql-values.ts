/** A double represents every decimal number of at most this many digits. */
const MAX_EXACT_DIGITS = 15;

/** Counts and sums are numbers, so that assertions can compare them. Larger values stay text. */
export function parseExactNumber(text: string): number | string {
  const digits = text.replace(/(\.\d*?)0+$/, '$1').replace(/\D/g, '');
  const isExact = text.includes('.')
    ? digits.replace(/^0+/, '').length <= MAX_EXACT_DIGITS
    : Number.isSafeInteger(Number(text));
  return isExact ? Number(text) : text;
}

/** Reads a timestamp in UTC, the time zone of every server. Values such as `infinity` stay text. */
export function parseTimestamp(text: string): Date | string {
  const [, day, time, zone = 'Z'] = /^(\S+) ([\d:.]+)([+-][\d:]+)?$/.exec(text) ?? [];
  const ms = Date.parse(`${day ?? ''}T${time ?? ''}${zone.length === 3 ? `${zone}:00` : zone}`);
  return Number.isNaN(ms) ? text : new Date(ms);
}

export function createOpenTransactionError(): TypeError {
  return new TypeError(
    'the transaction was rolled back, because each call has its own connection. Send all its statements in one call, separated by semicolons',
  );
}
