import type { Simulation } from '../../sim/index.ts';
import { labelRejection, type Exchange } from '../wire/index.ts';
import { ServiceActivity, type Traffic } from '../activity/service-activity.ts';

/** The outcomes of the requests in a run or a campaign. */
export interface RequestCounts {
  /**
   * Responses by status class: `2xx`, `5xx`. gRPC calls are under `grpc-ok` and `grpc-error`, and
   * error bodies and login redirects under `rejected`.
   */
  readonly responses: Readonly<Record<string, number>>;
  /** Requests that were sent and got no response. */
  readonly unanswered: number;
  readonly failedConnections: number;
}

/** The `services` field of a run's JSON. */
export interface ServiceSummary extends RequestCounts {
  readonly unfinishedClients: readonly string[];
  readonly exits: readonly {
    readonly service: string;
    readonly code: number;
    readonly atUs: number;
    readonly lastLogLine: string | null;
  }[];
}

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

/**
 * Formats the counts as `2xx: 28, 5xx: 3, no response: 1`. Returns an empty string if all are 0.
 */
export function formatRequestCounts(counts: RequestCounts): string {
  const { responses, unanswered, failedConnections } = counts;
  const rows: (readonly [string, number])[] = [
    ...Object.entries(responses).sort(([a], [b]) => (a < b ? -1 : 1)),
    ['no response', unanswered],
    ['failed connections', failedConnections],
  ];
  return rows
    .filter(([, count]) => count > 0)
    .map(([name, count]) => `${name}: ${count}`)
    .join(', ');
}
