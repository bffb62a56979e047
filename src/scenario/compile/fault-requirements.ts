import type { Fault, FaultAction } from '../../sim/index.ts';
import type { Problems } from '../spec/problems.ts';
import type { Path } from '../../util/index.ts';
import { checkAdminFault } from './admin-faults.ts';
import { checkFailover, checkSlotMove } from './cluster-targets.ts';
import type { Names } from './target.ts';

/** Reports a fault that would be accepted but could not do what it says. */
export function checkFaultRequirements(
  { action, start }: Fault,
  {
    servers,
    serviceNodes,
    clusters,
    httpMocks,
    admin,
    contract,
  }: Pick<Names, 'admin' | 'contract' | 'servers' | 'serviceNodes' | 'clusters' | 'httpMocks'>,
  problems: Problems,
  path: Path,
): void {
  checkAdminFault(action, { admin, contract, servers }, problems, path);
  checkFailover(action, clusters, problems, path);
  checkSlotMove(action, clusters, problems, path);
  checkErrorResponses(action, httpMocks, problems, path);
  if (action.kind === 'start-date' && !('atUs' in start && start.atUs === 0))
    problems.add(
      path,
      'a start-date fault applies from the start of the run',
      'write `at: 0s`, or use kind: clock-step to change the date later',
      'kind',
    );
  if (action.kind === 'full-disk') {
    const { target } = action;
    const candidates = target.kind === 'nodes' ? target.names : servers;
    const isClient = target.kind === 'clients' || target.kind === 'random-clients';
    const other = isClient ? 'a client' : candidates.find((name) => !serviceNodes.includes(name));
    if (other !== undefined)
      problems.add(
        [...path, 'target'],
        `a full disk is simulated only for the files of your own services, not for ${other}`,
        serviceNodes.length === 0
          ? 'use kind: failed-sync'
          : `choose from ${serviceNodes.join(', ')}, or use kind: failed-sync`,
      );
  }
  const trigger = 'when' in start && start.delayUs === 0 ? start.when : null;
  const point = trigger?.kind === 'request' ? trigger.on : null;
  if (
    action.kind === 'slow-responses' &&
    action.target === undefined &&
    (point === null || point === 'answered')
  )
    problems.add(
      path,
      'a slow-responses fault needs "target", unless it starts before the response to a request',
      'add `target`, or `when: { request: ..., on: sent }` without `after`',
      'kind',
    );
  if ('inFlight' in action && (point === null || point === 'delivered'))
    problems.add(
      [...path, 'inFlight'],
      '`inFlight` applies to the request or response that starts the fault, and there is none',
      'add `when: { request: ..., on: sent }` or `on: answered` without `after`, or remove `inFlight`',
    );
}

function checkErrorResponses(
  action: FaultAction,
  httpMocks: readonly string[],
  problems: Problems,
  path: Path,
): void {
  if (action.kind !== 'error-responses') return;
  const { target, retryAfterUs } = action;
  if (target.kind !== 'nodes' || !target.names.every((name) => httpMocks.includes(name)))
    problems.add(
      [...path, 'target'],
      'the target of an error-responses fault is an HTTP mock',
      httpMocks.length === 0
        ? 'add an `http` mock to the services'
        : `choose from ${httpMocks.join(', ')}`,
    );
  if (retryAfterUs % 1_000_000 !== 0)
    problems.add(
      [...path, 'retryAfter'],
      'the Retry-After header holds whole seconds',
      `write ${Math.ceil(retryAfterUs / 1_000_000)}s`,
    );
}

/** Reports a start date that would be ignored. */
export function checkStartDate(
  startDate: string | undefined,
  faults: readonly Fault[],
  hasServices: boolean,
  problems: Problems,
): void {
  const paths = faults.flatMap(({ action }, index) =>
    action.kind === 'start-date' ? [['faults', index]] : [],
  );
  for (const path of paths.slice(1))
    problems.add(path, 'a run has only one start date', 'remove this fault');
  const path = startDate === undefined ? paths[0] : ['startDate'];
  if (path !== undefined && !hasServices)
    problems.add(
      path,
      'only services and their servers have a calendar, and there are none',
      'remove the start date, or shift the clock of a node with `clocks`',
    );
}
