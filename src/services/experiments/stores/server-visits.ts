import { ServerSocket } from '../../queries/index.ts';
import type { DatabaseEndpoint } from '../../servers/index.ts';
import type { Simulation } from '../../../sim/index.ts';
import { ServiceActivity } from '../../activity/service-activity.ts';
import { RawSocket } from './raw-socket.ts';

export interface DatabaseServer {
  /** The name under `services`. */
  readonly name: string;
  readonly node: number;
  readonly endpoint: DatabaseEndpoint;
}

const TIMEOUT_US = 3_000_000;
/** Ends the wait if a service keeps simulated time from passing. */
const MAX_EVENTS = 500_000;

/**
 * Connects to all servers from a client's machine, and runs the simulation until every visit has
 * ended or the time is up. A visit continues in the socket's events, so it may await nothing else.
 * An error ends only that visit.
 */
export function visitServers(
  simulation: Simulation,
  servers: readonly DatabaseServer[],
  visit: (socket: ServerSocket, server: DatabaseServer) => Promise<void>,
): void {
  const { clients, tcp } = ServiceActivity.find(simulation)!;
  const machine = [...clients.values()].find((one) => !one.machine.host.isDown)?.machine;
  if (machine === undefined || servers.length === 0) return;
  const { responseCount } = machine;
  const sockets: RawSocket[] = [];
  let pending = servers.length;
  const finish = (): void => {
    if (pending === 0) return;
    pending = 0;
    for (const socket of sockets) socket.destroy();
    simulation.stop();
  };
  simulation.control(simulation.nowUs, 'access stored data', () => {
    for (const server of servers) {
      const socket = new RawSocket(machine, tcp.machineOf(server.node), server.endpoint.port);
      const onEnd = (): void => {
        if (pending > 1) pending -= 1;
        else finish();
      };
      sockets.push(socket);
      visit(new ServerSocket(socket), server).then(onEnd, onEnd);
    }
  });
  simulation.control(simulation.nowUs + TIMEOUT_US, 'give up on stored data', finish);
  const maxEvents = simulation.trace.events + MAX_EVENTS;
  // Events that the earlier phases left behind also stop the simulation.
  while (
    pending > 0 &&
    simulation.trace.events < maxEvents &&
    simulation.limits.rejectedAt === null
  )
    simulation.run({ maxEvents });
  finish();
  machine.responseCount = responseCount;
}
