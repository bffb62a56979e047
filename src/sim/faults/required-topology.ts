import { definitionOf } from './fault-kinds.ts';
import { DRAWN_KINDS, touchesClients, type NemesisKind } from './nemesis-profile.ts';

export interface TopologySize {
  readonly servers: number;
  /** Nodes whose links a fault among "the servers" acts on. For services this includes the clients. */
  readonly linked: number;
  /** The servers only talk to clients. */
  readonly isIndependent?: boolean;
}

/** These leave client connections alone, even where other link faults include them. */
const BETWEEN_SERVERS_ONLY: readonly NemesisKind[] = ['duplicate', 'reorder'];

/** Returns what the topology lacks for this kind of fault to have an effect (`at least 4 servers`), or null. */
export function findMissingTopology(kind: NemesisKind, size: TopologySize): string | null {
  const { on, leastServers = 2 } = definitionOf(DRAWN_KINDS.get(kind)!.faultKind);
  if (touchesClients(kind) || (on !== 'links' && on !== 'messages')) return null;
  if (size.isIndependent === true) return 'servers that talk to each other';
  const count = BETWEEN_SERVERS_ONLY.includes(kind) ? size.servers : size.linked;
  if (count >= leastServers) return null;
  return `at least ${leastServers} ${count === size.servers ? 'servers' : 'nodes'}`;
}
