// The requests of the call log, as their senders saw them. The log has a response as soon as the
// server sends it, although it may never arrive.

import type { NodeActivity, OutboundConnection } from '../runtime/index.ts';
import { getRoute, maskIdentifiers } from '../wire/index.ts';
import type { Call, Exchange } from '../../sim/index.ts';
import { stripQuery } from './request-kinds.ts';

export interface Request extends Exchange {
  readonly peer: number;
  /** `GET /orders/*`, `POST /graphql addItem` */
  readonly route: string;
  /** The GraphQL field or the JSON-RPC method. */
  readonly operation?: string | undefined;
  /** The event in which it was sent, or failed to be. */
  readonly event: number;
  /** Absent if it was never sent. */
  readonly call?: Call;
  /** True if it has no response, although the server has not ended its connection. */
  readonly isPending?: boolean;
}

export function listRequests(connection: OutboundConnection): Request[] {
  return connection.calls.flatMap((call) =>
    call.http === null ? [] : toRequest(call, connection),
  );
}

export function listUnsentRequests({ unsent }: NodeActivity): Request[] {
  return unsent.map((request) => ({
    ...request,
    route: `${request.method} ${maskIdentifiers(stripQuery(request.path))}`,
    status: null,
  }));
}

function toRequest(call: Call, { abandonedEvent, endedUs }: OutboundConnection): Request {
  const { method, path, request, response, status, operation, isReset } = call.http!;
  const sent = {
    peer: call.to,
    route: getRoute(call),
    operation,
    event: call.sent.event,
    call,
    method,
    path,
    request: request!,
  };
  if (status === null || (call.returned?.event ?? Infinity) >= abandonedEvent)
    return { ...sent, status: null, isPending: endedUs === null && isReset !== true };
  if ((call.received?.event ?? Infinity) < abandonedEvent) return { ...call.http!, ...sent };
  return {
    ...sent,
    status,
    succeeded: call.http!.succeeded,
    response: { ...response!, isComplete: false },
  };
}
