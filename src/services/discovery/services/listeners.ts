import type { NodeActivity } from '../../runtime/index.ts';
import type { ServiceProbe } from '../probe/service-probe.ts';

export interface ServiceNode {
  /** `api1` for the first replica of the service `api`. */
  readonly name: string;
  readonly service: string;
  readonly node: NodeActivity;
}

/** A service that serves HTTP. */
export interface Listener {
  readonly service: string;
  /** The service, with a port if it has several. */
  readonly address: string;
  /** The node of its first replica. */
  readonly node: string;
}

/** @param listening The nodes that have a port. The preferred one is first. */
export function listListeners(probe: ServiceProbe, listening: readonly ServiceNode[]): Listener[] {
  const listeners = new Map<string, Listener>();
  for (const { name, service, node } of listening) {
    const [port] = probe.listPorts(name);
    const suffix = port === undefined || port === node.machine.ports[0] ? '' : `:${port}`;
    // The probe does not see every kind of server, so the first service is tried anyway.
    if (listeners.size === 0 || (port !== undefined && !listeners.has(service)))
      listeners.set(service, { service, address: service + suffix, node: name });
  }
  return [...listeners.values()];
}

/** Names the services that the client cannot call. A job that has finished needs no test. */
export function describeOthers(
  nodes: readonly ServiceNode[],
  listeners: readonly Listener[],
): string[] {
  const sentences = nodes
    .filter(({ service }) => listeners.every((listener) => listener.service !== service))
    .flatMap(({ service, node }) => {
      const exit = node.exits.at(-1);
      if (exit === undefined)
        return `${service} serves no HTTP, so it is tested only by the work that it starts itself or gets from other services.`;
      return exit.code === 0
        ? []
        : `${service} is not tested, because it exited with code ${exit.code}.`;
    });
  return [...new Set(sentences)];
}
