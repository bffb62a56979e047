import { matchesHeaders } from './header-matching.ts';
import type { Message } from './messages.ts';
import { readProperties } from './properties.ts';

export const EXCHANGE_TYPES = ['direct', 'fanout', 'topic', 'headers'] as const;

export interface Exchange {
  readonly name: string;
  readonly type: (typeof EXCHANGE_TYPES)[number];
  readonly isDurable: boolean;
  readonly isAutoDelete: boolean;
  readonly isInternal: boolean;
  /** Receives the messages that match no binding. */
  readonly alternate: string | null;
}

export interface Binding {
  readonly exchange: string;
  readonly key: string;
  readonly to: 'queue' | 'exchange';
  readonly name: string;
  /** From `encodeArguments`. Only a headers exchange routes by them. */
  readonly arguments: string;
}

export function isSame(one: Binding, other: Binding): boolean {
  return (
    one.exchange === other.exchange &&
    one.key === other.key &&
    one.to === other.to &&
    one.name === other.name &&
    one.arguments === other.arguments
  );
}

/**
 * Returns the distinct names of the queues that a message is routed to. The default exchange routes
 * by queue name.
 */
export function route(
  exchanges: ReadonlyMap<string, Exchange>,
  bindings: readonly Binding[],
  { exchange, key, copyKeys, properties }: Message,
): readonly string[] {
  const keys = new Set([key, ...copyKeys]);
  if (exchange === '') return [...keys];
  const queues = new Set<string>();
  const passed = new Set([exchange]);
  // Iterating a Set also visits the exchanges that are added during the loop.
  for (const name of passed) {
    const { type, alternate = null } = exchanges.get(name) ?? {};
    const isMatch = (binding: Binding): boolean =>
      type === 'headers'
        ? matchesHeaders(binding.arguments, readProperties(properties).headers ?? new Map())
        : [...keys].some((one) => matches(type, binding.key, one));
    const matching = bindings.filter((binding) => binding.exchange === name && isMatch(binding));
    if (matching.length === 0 && alternate === '') for (const one of keys) queues.add(one);
    else if (matching.length === 0 && alternate !== null) passed.add(alternate);
    for (const binding of matching) {
      if (binding.to === 'queue') queues.add(binding.name);
      else passed.add(binding.name);
    }
  }
  return [...queues];
}

function matches(type: Exchange['type'] | undefined, pattern: string, key: string): boolean {
  if (type === 'topic') return matchesTopic(splitWords(pattern), splitWords(key));
  return type === 'fanout' || (type === 'direct' && pattern === key);
}

function splitWords(key: string): readonly string[] {
  return key === '' ? [] : key.split('.');
}

/** `*` matches exactly one word of the routing key, and `#` matches zero or more. */
function matchesTopic(pattern: readonly string[], segments: readonly string[]): boolean {
  const [first, ...rest] = pattern;
  if (first === undefined) return segments.length === 0;
  if (first === '#')
    return (
      matchesTopic(rest, segments) ||
      (segments.length > 0 && matchesTopic(pattern, segments.slice(1)))
    );
  return (
    segments.length > 0 &&
    (first === '*' || first === segments[0]) &&
    matchesTopic(rest, segments.slice(1))
  );
}
