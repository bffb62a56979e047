// Groups the requests of one run by route.

import { READS } from '../../checker/index.ts';
import { labelRejection, getGrpcStatusName } from '../wire/index.ts';
import { compareText } from '../../util/index.ts';
import type { World } from '../../scenario/run/world.ts';
import { isRead, isServed, NOT_FOUND, stripQuery } from '../activity/request-kinds.ts';
import { expectsFailureOf } from './expected-failures.ts';
import { adviseOnFailedRequests } from './request-advice.ts';
import {
  mergeRoutes,
  NO_RESPONSE,
  PENDING,
  type RouteCount,
} from '../../scenario/run/route-counts.ts';
import { ServiceActivity, type Request, type Traffic } from '../activity/service-activity.ts';
import { canFaultsExplain } from '../../scenario/checks/history-checks.ts';

/** Counts the requests of a run by route. The list is empty for a run without services. */
export function countRoutes(world: World): RouteCount[] {
  const activity = ServiceActivity.find(world.simulation);
  if (activity === null) return [];
  const traffic = activity.collectServiceTraffic();
  const groups = new Map<string, Request[]>();
  for (const request of [...traffic.requests, ...traffic.unsent]) {
    const key = `${activity.getServiceName(request.peer)} ${request.route}`;
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(request);
  }
  const hasSucceeded = createSuccessTest(world, activity, traffic);
  return mergeRoutes(
    [...groups.values()].map((requests) => {
      const statuses: Record<string, number> = {};
      for (const status of requests.map(describeStatus).sort(compareText))
        statuses[status] = (statuses[status] ?? 0) + 1;
      const succeeded = requests.filter(hasSucceeded).length;
      const failed = requests.filter(
        (one) => !hasSucceeded(one) && describeStatus(one) !== PENDING,
      );
      const unexpected = failed.filter((one) => !isExpectedToFail(activity, one));
      const hasFailed =
        unexpected.length > 0 &&
        !(failed.every(({ status }) => status === null) && canFaultsExplain(world, failed.length));
      return {
        service: activity.getServiceName(requests[0]!.peer),
        route: requests[0]!.route,
        succeeded,
        statuses,
        failedRuns: Number(hasFailed),
        ...(hasFailed && succeeded === 0 && { example: advise(world, activity, traffic, failed) }),
      };
    }),
  );
}

export function isExpectedToFail({ setup }: ServiceActivity, request: Request): boolean {
  const { method, path } = request;
  return expectsFailureOf(setup, method, stripQuery(path), request.operation);
}

/** "Not found" is a result, not a failure, after a deletion or if the client records it as one. */
function createSuccessTest(
  { operations }: World,
  { setup }: ServiceActivity,
  { requests }: Traffic,
): (request: Request) => boolean {
  const recordsReads = READS.some((name) => (operations.get(name)?.ok ?? 0) > 0);
  const deletions = requests.filter(
    (one) => one.method === 'DELETE' && (one.status === null || isServed(one, [])),
  );
  const isDeleted = ({ path, event }: Request): boolean =>
    deletions.some((one) => one.event <= event && path.startsWith(stripQuery(one.path)));
  return (request) =>
    isServed(request, setup.expectedStatuses) ||
    (isRead(request) &&
      NOT_FOUND.includes(request.status!) &&
      (recordsReads || isDeleted(request)));
}

function describeStatus(request: Request): string {
  const { status, grpcStatus, isPending } = request;
  if (status === null) return isPending === true ? PENDING : NO_RESPONSE;
  if (grpcStatus !== undefined) return `gRPC ${getGrpcStatusName(grpcStatus)}`;
  return `${status} ${labelRejection(request) ?? ''}`.trim();
}

function advise(
  world: World,
  activity: ServiceActivity,
  traffic: Traffic,
  requests: readonly Request[],
): NonNullable<RouteCount['example']> {
  const failedConnections = traffic.failedConnections.filter(({ peer }) =>
    requests.some((request) => request.peer === peer && request.status === null),
  );
  const own = { ...traffic, requests, failedConnections, unknownHosts: [] };
  const advice = adviseOnFailedRequests(world, activity, own)[0]!;
  return { seed: world.simulation.streams.seed, advice };
}
