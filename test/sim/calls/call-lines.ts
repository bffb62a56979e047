import type { Call } from '../../../src/sim/calls/call.ts';
import { matchesCall } from '../../../src/sim/calls/call-pattern.ts';

/** Formats a call as `text body => response`. `<` marks a push, and `!` an error. */
export function formatCall({ kind, text, body, response }: Call): string {
  const result = response === null ? [] : [`=> ${response.isError ? '!' : ''}${response.text}`];
  return [...(kind === 'push' ? ['<'] : []), text, ...(body ? [body] : []), ...result].join(' ');
}

/** Formats the first call that each trigger pattern matches. */
export function findCalls(calls: readonly Call[], ...patterns: readonly string[]): string[] {
  return patterns.map((pattern) => {
    const call = calls.find((candidate) => matchesCall(pattern, candidate));
    return call === undefined ? 'none' : formatCall(call);
  });
}
