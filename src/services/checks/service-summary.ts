import type { Simulation } from '../../sim/index.ts';
import { labelRejection, type Exchange } from '../wire/index.ts';
import { ServiceActivity, type Traffic } from '../activity/service-activity.ts';
import type { ServiceSummary, RequestCounts } from '../../scenario/run/request-counts.ts';

/** Returns null for a run without services. */
export function summarizeServices(simulation: Simulation): ServiceSummary | null {
  const activity = ServiceActivity.find(simulation);
  if (activity === null) return null;
  return {
    ...countRequests(activity.collectTraffic()),
    unfinishedClients: activity.listUnfinishedClients(),
    exits: activity
      .listExits(activity.services)
      .map(({ node, code, atUs, lastLogLine }) => ({ service: node, code, atUs, lastLogLine })),
  };
}

export function countRequests({
  requests,
  failedConnections,
}: Pick<Traffic, 'requests' | 'failedConnections'>): RequestCounts {
  const responses: Record<string, number> = {};
  const responded = requests.filter(({ status }) => status !== null);
  for (const name of responded.map(classifyResponse).sort((x, y) => (x < y ? -1 : 1)))
    responses[name] = (responses[name] ?? 0) + 1;
  return {
    responses,
    unanswered: requests.length - responded.length,
    failedConnections: failedConnections.length,
  };
}

function classifyResponse(exchange: Exchange): string {
  const { status, grpcStatus } = exchange;
  if (labelRejection(exchange) !== null) return 'rejected';
  if (grpcStatus !== undefined) return grpcStatus === 0 ? 'grpc-ok' : 'grpc-error';
  return `${Math.floor(status! / 100)}xx`;
}
