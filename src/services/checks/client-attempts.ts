import type { NodeHost } from '../../sim/index.ts';
import { isSuccess } from '../wire/index.ts';
import type { Attempts } from '../../scenario/run/client-driver.ts';
import { listRequests } from '../activity/requests.ts';
import { findFinalExit, ServiceActivity } from '../activity/service-activity.ts';

/** Counts the outcomes of a client's HTTP requests so far. Returns null for any other node. */
export function countAttempts({
  id,
  simulation,
}: NodeHost): (Attempts & { readonly hasFinished: boolean }) | null {
  const activity = ServiceActivity.find(simulation);
  const client = activity?.clients.get(id);
  if (activity === null || client === undefined) return null;
  const { expectedStatuses, mocks } = activity.setup;
  const live = new Set(client.machine.outgoingConnections);
  const counts = { served: 0, refused: 0, failed: 0, isWaiting: false };
  for (const connection of client.connections) {
    if (mocks.includes(simulation.nameOf(connection.end.peer))) continue;
    const isOutstanding = live.has(connection.end) && (!connection.isOpen || connection.isWaiting);
    counts.isWaiting ||= isOutstanding;
    if (!connection.isOpen && !isOutstanding) counts.failed += 1;
    for (const request of listRequests(connection))
      if (isSuccess(request) || expectedStatuses.includes(request.status!)) counts.served += 1;
      else if (request.status !== null) counts[request.status < 500 ? 'refused' : 'failed'] += 1;
      else if (!isOutstanding) counts.failed += 1;
  }
  return { ...counts, hasFinished: client.hasFinished || findFinalExit(client) !== undefined };
}
