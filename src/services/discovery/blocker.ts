// Finds the first thing that keeps `init` from a usable client. Later failures follow from it.

import type { Exploration } from './explore.ts';
import { isRefusal } from './learn/messages.ts';
import { isLogin, isRegistration } from './learn/names.ts';
import type { Attempt } from './learn/sender.ts';
import { isSuccess } from './learn/solve.ts';
import type { OperationResult } from './operation-results.ts';
import type { StartFailure } from './generated-run.ts';

export type Blocker =
  /** The simulation does not load, a service does not start, a `setup` fails, or a feature is missing. */
  | StartFailure
  | { readonly kind: 'replay'; readonly problem: string }
  | { readonly kind: 'registration' | 'login' | 'credentials' | 'write'; readonly attempt: Attempt }
  | { readonly kind: 'routes' };

export function findBlocker(
  exploration: Exploration,
  results: readonly OperationResult[],
): Blocker | null {
  const { lessons, entrances, hasSession, routeCount, setupRequests } = exploration;
  const refusals = lessons.flatMap(({ endpoint, unsupported }) =>
    unsupported === undefined ? [] : `${endpoint.name}: ${unsupported}`,
  );
  if (refusals.length > 0 && lessons.every(({ attempt }) => attempt === null))
    return { kind: 'unsupported', problem: refusals.join('\n') };
  const rows = lessons.map((lesson, index) => ({ ...lesson, ...results[index]! }));
  const succeeded = rows.filter(({ outcome, isInClient }) => outcome !== 'failed' && isInClient);
  const hasWrite = succeeded.some(({ isWrite }) => isWrite);
  const hasRealWrite = succeeded.some(
    ({ isWrite, endpoint }) => isWrite && !isRegistration(endpoint.template),
  );
  // A login that `setup` passed only refuses the credentials that `init` guessed.
  const worksInSetup = (operation: string): boolean =>
    setupRequests.some((request) => request.name === operation && request.isSuccess);
  const failed = rows
    .filter(({ outcome, attempt, danger }) => outcome === 'failed' && attempt && danger === null)
    .filter(({ name, attempt }) => !(worksInSetup(name) && isRefusal(attempt!.outcome)))
    .sort((one, other) => Number(other.isWrite) - Number(one.isWrite));
  const refused = failed.filter(({ attempt }) => isRefusal(attempt!.outcome));
  // A guessed session may open only a small part of the API, and a refusal may look like any error.
  const needsLogin = hasSession
    ? refused.length > rows.length / 2
    : refused.length > 0 || (!hasWrite && failed.some(({ isWrite }) => isWrite));
  const entrance = needsLogin ? findFailedEntrance(entrances) : undefined;
  if (entrance !== undefined && !(hasSession && isSuccess(entrance)))
    return { kind: isLogin(entrance.template) ? 'login' : 'registration', attempt: entrance };
  const [first] = refused.filter(({ endpoint }) => !isRegistration(endpoint.template));
  const needsCredentials = first !== undefined && (first.isWrite || succeeded.length === 0);
  if (!hasRealWrite && needsCredentials) return { kind: 'credentials', attempt: first.attempt! };
  if (routeCount === 0 && rows.every(({ name }) => name === 'GET /')) return { kind: 'routes' };
  const [write] = failed.filter(({ isWrite }) => isWrite || succeeded.length === 0);
  return hasWrite || write === undefined ? null : { kind: 'write', attempt: write.attempt! };
}

/** Without an account no login can work, so a failed registration comes first. */
function findFailedEntrance(entrances: readonly Attempt[]): Attempt | undefined {
  const logins = entrances.filter(({ template }) => isLogin(template));
  const registrations = entrances.filter((attempt) => !logins.includes(attempt));
  // A registration that needs a login itself is only a way for administrators to add users.
  const open = registrations.filter(({ outcome }) => outcome.status !== 401);
  return registrations.some(isSuccess) ? logins[0] : (open[0] ?? logins[0]);
}
