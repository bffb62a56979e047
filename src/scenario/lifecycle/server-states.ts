import type { SavedDatabase } from '../../services/servers/steps/saved-databases.ts';
import { findTopology } from '../../services/servers/topology.ts';
import type { NodeHost } from '../../sim/engine/node-host.ts';
import type { DiskArray } from '../../sim/storage/disk-array.ts';

/** The data that the jobs left on one node. */
export interface NodeState {
  readonly isAvailable: boolean;
  /** Call this before the first event of a run. */
  restore(host: NodeHost, disks: DiskArray): void;
}

/**
 * The servers that are the same after a clean shutdown. The others keep some state only in memory,
 * such as RabbitMQ's transient queues, leases, sessions and the variables of a mock.
 */
const RESTORABLE_SERVERS = ['postgres', 'mysql', 'redis', 'mongodb', 'kafka'];

const restorable = new WeakSet<object>();

/** Records whether a server can start from a saved state, and returns its builder. */
export function registerServer<Builder extends object>(
  builder: Builder,
  server: string,
  options: object,
): Builder {
  const isVolatile = 'persistence' in options && options.persistence === 'none';
  // PostgreSQL's replicas start from the data of their primary.
  const hasOneState = server === 'postgres' || findTopology(server, options) === null;
  if (RESTORABLE_SERVERS.includes(server) && !isVolatile && hasOneState) restorable.add(builder);
  return builder;
}

export function isRestorable(builder: object | undefined): boolean {
  return builder !== undefined && restorable.has(builder);
}

/** Returns null for a server that keeps its data on the simulated disk. */
export function saveDatabase({ program }: NodeHost): NodeState | null {
  const database = (program as { save?: () => SavedDatabase } | null)?.save?.();
  if (database === undefined) return null;
  return {
    get isAvailable() {
      return database.isAvailable;
    },
    restore: (host) => {
      database.restoreOn(host);
    },
  };
}

export function saveDisk({ id }: NodeHost, disks: DiskArray): NodeState {
  const copy = disks.diskOf(id).copy();
  return {
    isAvailable: true,
    restore: (host, target) => {
      target.diskOf(host.id).replaceBy(copy);
    },
  };
}
