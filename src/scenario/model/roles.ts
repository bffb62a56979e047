import type { ServerView } from '../../protocols/index.ts';
import type { NodeHost, NodeId, NodeProgram } from '../../sim/index.ts';

/** The roles of the nodes in one run, for faults that target a role. @internal */
export interface NodeRoles {
  /** True while no node has reported a role, and the leader may not be guessed. */
  readonly areUnknown: boolean;
  /** Returns the role that a node claims, or '' if it is not running. */
  roleOf(node: NodeId): string;
  /** If several nodes claim a role, the one with the highest rank is selected. */
  rankOf(node: NodeId): number;
  onMark?(node: NodeId, name: string): void;
  onDeliver?(node: NodeId): void;
}

/** Returns the roles that a protocol reports for its servers. */
export function readRolesFromView(hosts: readonly NodeHost[], view: ServerView): NodeRoles {
  const read = <T>(node: NodeId, member: 'role' | 'rank', down: T): T => {
    const { program, status } = hosts[node]!;
    return program === null || status === 'down' ? down : (view[member](program) as T);
  };
  return {
    areUnknown: false,
    roleOf: (node) => read(node, 'role', ''),
    rankOf: (node) => read(node, 'rank', -1),
  };
}

/**
 * Determines the roles of user-defined nodes. A node's role is its public `role` field, or else its
 * last mark (`env.mark('leader')`); the most recent leader wins. If no node reports a role, the node
 * that has received the most messages is treated as the leader, because the others depend on it.
 */
export class RoleTracker implements NodeRoles {
  readonly #hosts: readonly NodeHost[];
  readonly #marked: string[];
  readonly #ranks: number[];
  readonly #received: number[];
  readonly #mayGuess: boolean;
  #marks = 0;
  #hasLeader = false;

  constructor(hosts: readonly NodeHost[], mayGuess = true) {
    this.#mayGuess = mayGuess;
    this.#hosts = hosts;
    this.#marked = hosts.map(() => 'running');
    this.#ranks = hosts.map(() => 0);
    this.#received = hosts.map(() => 0);
  }

  onMark(node: NodeId, name: string): void {
    this.#marks += 1;
    this.#marked[node] = name;
    this.#ranks[node] = this.#marks;
    if (name === 'leader') this.#hasLeader = true;
  }

  onDeliver(node: NodeId): void {
    this.#received[node]! += 1;
  }

  get areUnknown(): boolean {
    if (this.#mayGuess || this.#hasLeader) return false;
    return this.#hosts.every((host) => getDeclaredRole(host.program) === null);
  }

  roleOf(node: NodeId): string {
    const { program } = this.#hosts[node]!;
    if (program === null) return '';
    if (this.#hosts.some((host) => getDeclaredRole(host.program) !== null))
      return getDeclaredRole(program) ?? 'running';
    return this.#hasLeader ? this.#marked[node]! : 'leader';
  }

  rankOf(node: NodeId): number {
    return (this.#hasLeader ? this.#ranks : this.#received)[node]!;
  }
}

/** Returns the program's public `role` field, or null if it has none. */
function getDeclaredRole(program: NodeProgram | null): string | null {
  const role: unknown = (program as { readonly role?: unknown } | null)?.role;
  return typeof role === 'string' && role !== '' ? role : null;
}
