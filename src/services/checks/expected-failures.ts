// The option `expectedFailures`: the routes and services that may fail without any fault.

import { matchRoute, ROUTE } from '../servers/index.ts';
import { describeValue } from '../../util/index.ts';
import type { ServiceSetup } from '../activity/service-activity.ts';

/** Returns what is wrong with the option, or null if it is valid. */
export function findExpectedFailuresProblem(
  entries: unknown,
  services: readonly string[],
): string | null {
  const expected = `routes such as 'POST /orders/*', or names of services (${services.join(', ')})`;
  if (!Array.isArray(entries)) return `expected a list of ${expected}`;
  const isValid = (entry: unknown): boolean =>
    typeof entry === 'string' &&
    (services.includes(entry) || ROUTE.test(entry.replace(/(?<= \S+) \S+$/, '')));
  const index = entries.findIndex((entry) => !isValid(entry));
  return index < 0 ? null : `expected ${expected}, got ${describeValue(entries[index])}`;
}

/** @param field The GraphQL field or the JSON-RPC method. */
export function expectsFailureOf(
  { expectedFailures }: ServiceSetup,
  method: string,
  path: string,
  field?: string,
): boolean {
  const routes = expectedFailures.flatMap((entry) => {
    const words = entry.split(' ');
    const route = words.slice(0, 2).join(' ');
    return ROUTE.test(route) && (words[2] ?? field) === field ? [route] : [];
  });
  // `matchRoute` decodes the parameters, and a path may have an invalid escape.
  return matchRoute(routes, method, path.replaceAll('%', '%25')) !== null;
}
