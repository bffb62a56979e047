// Interprets responses, in the form in which the decoders write them.

import type { Call } from '../../../sim/index.ts';

/** Whether a conditional write found that its condition did not hold. */
export function hasChangedNothing({ protocol, response, pattern }: Call): boolean {
  const text = response?.text ?? '';
  if (protocol === 'redis') return text === '(nil)' && !pattern.startsWith('EVAL');
  if (protocol === 'mongodb') return /^\{(?:lastErrorObject: \{)?n: 0\b/.test(text);
  return (protocol === 'postgres' || protocol === 'mysql') && /^(?:[A-Z]+,? )0 rows/.test(text);
}

/** Whether an error asks the client to send the call again, in another form or to another node. */
export function isRedirection({ protocol, response }: Call): boolean {
  return protocol === 'redis' && /^(?:NOSCRIPT|MOVED|ASK) /.test(response?.text ?? '');
}
