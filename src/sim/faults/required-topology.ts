import { getFaultDefinition } from './fault-kinds.ts';
import {
  affectsClients,
  NEMESIS_GENERATORS,
  selectFaults,
  type NemesisKind,
} from './nemesis-profile.ts';

export interface TopologySize {
  readonly servers: number;
  /**
   * Number of nodes that `servers` selects in a link fault. For services this includes the clients.
   */
  readonly linked: number;
  /** True if the servers communicate only with clients, and not with each other. */
  readonly isIndependent?: boolean;
}

/** These entries never affect client connections, even where other link faults do. */
const BETWEEN_SERVERS_ONLY: readonly NemesisKind[] = selectFaults(
  ['duplicates-messages'],
  ['reorders-messages'],
);

/**
 * Returns what the topology lacks for this kind of fault to have an effect (`at least 4 servers`),
 * or null.
 */
export function findMissingTopology(kind: NemesisKind, size: TopologySize): string | null {
  const { on, leastServers = 2 } = getFaultDefinition(NEMESIS_GENERATORS.get(kind)!.faultKind);
  if (affectsClients(kind) || (on !== 'links' && on !== 'messages')) return null;
  if (size.isIndependent === true) return 'servers that talk to each other';
  const count = BETWEEN_SERVERS_ONLY.includes(kind) ? size.servers : size.linked;
  if (count >= leastServers) return null;
  return `at least ${leastServers} ${count === size.servers ? 'servers' : 'nodes'}`;
}
