import type { NodeId } from '../engine/env.ts';
import type { NodeHost } from '../engine/node-host.ts';
import type { Simulation } from '../engine/simulation.ts';

/** The destination of a published port. */
export interface PublishedPort {
  /** A service or a node. */
  readonly service: string;
  readonly port: number;
}

/** The host names and ports that a scenario defines in addition to the names of its nodes. */
export interface HostEntries {
  /** The nodes of each service or extra name. The keys are in lower case. */
  readonly names: ReadonlyMap<string, readonly string[]>;
  /** Names that resolve to the caller's own loopback address, in lower case. */
  readonly loopbackNames: ReadonlySet<string>;
  /** The destinations of ports on `localhost`. */
  readonly published: ReadonlyMap<number, PublishedPort>;
}

/** Maps host names and published ports to nodes, like Docker's DNS server and port forwarding. */
export class HostTable {
  entries: HostEntries = { names: new Map(), loopbackNames: new Set(), published: new Map() };
  /** The nodes of the test clients. */
  readonly clients: Set<NodeId> = new Set();
  /** The replicas that are being replaced. A node is listed once for each fault that stops it. */
  readonly outOfService: NodeId[] = [];
  readonly #simulation: Simulation;
  /** Keyed by the list of a service's nodes, which its extra host names share. */
  readonly #routes = new Map<readonly string[], () => readonly NodeId[]>();

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  /** Returns the nodes that a name stands for, including those that are down. */
  findNodes(hostname: string): NodeHost[] {
    const name = hostname.toLowerCase();
    const { hosts } = this.#simulation;
    const node = hosts.find((host) => host.name.toLowerCase() === name);
    if (node !== undefined) return [node];
    const members = this.entries.names.get(name) ?? [];
    return hosts.filter((host) => members.includes(host.name));
  }

  /**
   * Makes the name of a service, its extra names and its published ports lead to some of its nodes,
   * as the endpoint of a managed database does. While `select` returns none, they lead to all.
   */
  route(service: string, select: () => readonly NodeId[]): void {
    const members = this.entries.names.get(service.toLowerCase());
    if (members !== undefined) this.#routes.set(members, select);
  }

  /** Like {@link findNodes}, but only the nodes to which the name currently leads. */
  findRouted(hostname: string): NodeHost[] {
    const members = this.entries.names.get(hostname.toLowerCase());
    const routed = members === undefined ? [] : (this.#routes.get(members)?.() ?? []);
    return routed.length > 0
      ? routed.map((node) => this.#simulation.hosts[node]!)
      : this.findNodes(hostname);
  }

  findPublished(port: number): PublishedPort | undefined {
    return this.entries.published.get(port);
  }

  /** Whether a caller counts as local to `node`: it is a test client, or the port is published. */
  reachesLoopback(caller: NodeId, node: NodeHost, port: number): boolean {
    return (
      this.clients.has(caller) ||
      [...this.entries.published.values()].some(
        (target) => target.port === port && this.findNodes(target.service).includes(node),
      )
    );
  }

  isLoopbackName(name: string): boolean {
    return name === 'localhost' || this.entries.loopbackNames.has(name);
  }

  /**
   * Answers a lookup with the running replicas in random order. If none is running it returns all,
   * so that the connection fails in the same way as one to a single node that is down.
   */
  resolve(hostname: string, caller: NodeHost): NodeHost[] {
    const nodes = this.findRouted(hostname);
    const running = this.preferInService(nodes.filter(({ status }) => status !== 'down'));
    const answer = running.length > 0 ? running : nodes;
    if (answer.length <= 1) return answer;
    return this.#simulation.streams.get(`dns/${caller.name}`).shuffle(answer);
  }

  /** Leaves out the replicas that are being replaced, unless no other remains. */
  preferInService(nodes: NodeHost[]): NodeHost[] {
    const inService = nodes.filter(({ id }) => !this.outOfService.includes(id));
    return inService.length > 0 ? inService : nodes;
  }

  /** Returns where a connection to this port on `localhost` goes, or null if it stays local. */
  forward(port: number, caller: NodeHost): { node: NodeHost; port: number } | null {
    const target = this.findPublished(port);
    if (target === undefined) return null;
    // A replica that does not listen yet must not pass its health check through another replica.
    if (target.port === port && this.findNodes(target.service).includes(caller)) return null;
    const [node] = this.resolve(target.service, caller);
    return node === undefined ? null : { node, port: target.port };
  }
}
