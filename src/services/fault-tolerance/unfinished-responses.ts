import { because, fact } from '../../checker/index.ts';
import { getRoute } from '../wire/index.ts';
import type { Call } from '../../sim/index.ts';
import { formatDuration } from '../../scenario/spec/units.ts';
import { PATIENCE_US, type CheckPhase } from './check-phase.ts';
import { describeWorker } from './describe-worker.ts';
import type { Finding } from './finding.ts';
import {
  formatTime,
  getServiceName,
  getStatus,
  hasSucceeded,
  isPending,
  listConnections,
} from './service-state.ts';

const POLL_US = 5_000_000;

/**
 * Finds the responses that began and never end, as when a proxy loses its upstream connection.
 * `no-hung-requests` is satisfied by their first byte.
 */
export function findUnfinishedResponses(phase: CheckPhase): Finding[] {
  const { calls, simulation, recoveredUs } = phase;
  // A kind that never completes is a stream.
  const completed = new Set(calls.filter(hasSucceeded).map(({ pattern }) => pattern));
  let open = listUnfinished(phase).filter(
    ({ pattern, answered }) => completed.has(pattern) && answered!.atUs <= recoveredUs,
  );
  const deadlineUs = simulation.nowUs + PATIENCE_US;
  while (open.length > 0 && simulation.nowUs < deadlineUs) {
    phase.waitWithClients(POLL_US);
    open = open.filter(isPending);
  }
  return open.map((call) => createFinding(phase, call));
}

function listUnfinished({ calls, activity }: CheckPhase): Call[] {
  return calls.filter((call) => {
    const client = activity.clients.get(call.from);
    return (
      call.protocol === 'http' &&
      isPending(call) &&
      getStatus(call) >= 200 &&
      activity.services.has(call.to) &&
      client !== undefined &&
      listConnections(activity, client).get(call.connection) === true
    );
  });
}

function createFinding({ simulation, activity, recoveredUs }: CheckPhase, call: Call): Finding {
  const [name, client] = [simulation.nameOf(call.to), simulation.nameOf(call.from)];
  const waited = formatDuration(simulation.nowUs - recoveredUs);
  const worker = describeWorker(simulation, call.to);
  return {
    anomaly: {
      ...fact`${name} began its response to ${call.text} at ${formatTime(simulation, call.answered!)} and never finished it`,
      kind: `${getServiceName(activity.services.get(call.to)!)} never finishes a response`,
    },
    reasons: [
      because('waited', fact`${client} was still waiting ${waited} after the last fault ended.`),
      because('state', fact`${worker.sentence}`),
    ],
    identity: {
      kind: 'never finishes a response',
      place: { route: getRoute(call), service: activity.getServiceName(call.to) },
    },
    nodes: [name, client],
    calls: worker.calls,
    event: simulation.trace.events,
    comparison: {
      key: `unfinished ${call.pattern}`,
      measure: (faultFree) => {
        const open = listUnfinished(faultFree).filter(({ pattern }) => pattern === call.pattern);
        if (open.length > 0) faultFree.waitWithClients(POLL_US);
        return open.filter(isPending).length;
      },
      confirm: (count) => (count === 0 ? fact`Without faults, every such response ends.` : null),
    },
  };
}
