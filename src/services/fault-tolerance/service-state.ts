// Questions about services and their calls that several checks ask.

import type { NodeActivity } from '../runtime/index.ts';
import { Primaries, type Call, type Point, type Simulation } from '../../sim/index.ts';
import { formatDuration } from '../../scenario/spec/units.ts';
import { findFinalExit, type ServiceActivity } from '../activity/service-activity.ts';
import { isClearSuccess } from '../wire/index.ts';

/** Returns `api` for the replica `api2`. A failure must have one signature for all replicas. */
export function getServiceName({ machine }: NodeActivity): string {
  const { name: node } = machine.host;
  // The names of the services come before the extra host names.
  for (const [name, members] of machine.network.hostTable.entries.names)
    if (members.includes(node)) return node.slice(0, name.length);
  return node;
}

export function hasEndedForGood(service: NodeActivity): boolean {
  const exit = findFinalExit(service);
  return service.machine.host.isDown && exit !== undefined && exit.isRestartedByPolicy !== true;
}

/** Maps the outgoing connections that the process holds to whether the peer still has them. */
export function listConnections(
  { tcp }: ServiceActivity,
  { machine }: NodeActivity,
): Map<number, boolean> {
  return new Map(
    machine.outgoingConnections.map((end) => [
      end.number,
      end.peer >= 0 && tcp.machineOf(end.peer).serves(end) && !tcp.middlebox.isBroken(end),
    ]),
  );
}

export function isPending({ expectsResponse, received, ended }: Call): boolean {
  return expectsResponse && received === null && ended === null;
}

export function hasSucceeded({ received, response }: Call): boolean {
  return received !== null && response?.isError === false;
}

/** Also guesses from the content of an HTTP response, so it only chooses the requests to replay. */
export function hasClearlySucceeded(call: Call): boolean {
  return hasSucceeded(call) && (call.protocol !== 'http' || isClearSuccess(call.http!));
}

export function hasErrorStatus({ response }: Call): boolean {
  return response?.isError === true;
}

/** Returns the name of the node, or that of its replicated server. */
export function getServerName(simulation: Simulation, node: number): string {
  const name = simulation.nameOf(node);
  return Primaries.of(simulation).findCluster(name)?.name ?? name;
}

/** Whether the call does work, unlike a handshake or a heartbeat. */
export function isWork({ kind, routine }: Call): boolean {
  return kind === 'request' && routine !== 'heartbeat' && routine !== 'optional';
}

/** Returns NaN if the call has no HTTP response. */
export function getStatus({ http, protocol }: Call): number {
  return (protocol === 'http' ? http!.status : null) ?? Number.NaN;
}

/** Returns how long the sender waited for the whole response, or has waited so far. */
export function getWaitUs({ sent, received, endedAt }: Call, nowUs: number): number {
  return ((received ?? endedAt)?.atUs ?? nowUs) - sent.atUs;
}

export function formatTime(simulation: Simulation, { atUs }: Pick<Point, 'atUs'>): string {
  return formatDuration(simulation.toElapsedUs(atUs));
}
