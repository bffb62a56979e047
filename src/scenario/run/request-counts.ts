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
