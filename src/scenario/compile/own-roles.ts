import type { NodeId, NodeProgram } from '../../sim/engine/env.ts';
import type { NodeHost } from '../../sim/engine/node-host.ts';

/**
 * Who leads among people's own nodes, for faults that aim at the leader: a node's role is its public field `role`, or else
 * its last mark (`env.mark('leader')`), and the latest leader counts. Where nobody ever says who leads, the node that has
 * heard the most messages stands for it: the one that the others depend on.
 * @internal
 */
export class OwnRoles {
  readonly #hosts: readonly NodeHost[];
  readonly #marked: string[];
  readonly #ranks: number[];
  readonly #heard: number[];
  #marks = 0;
  #hasLeader = false;

  constructor(hosts: readonly NodeHost[]) {
    this.#hosts = hosts;
    this.#marked = hosts.map(() => 'running');
    this.#ranks = hosts.map(() => 0);
    this.#heard = hosts.map(() => 0);
  }

  mark(node: NodeId, name: string): void {
    this.#marks += 1;
    this.#marked[node] = name;
    this.#ranks[node] = this.#marks;
    if (name === 'leader') this.#hasLeader = true;
  }

  heard(node: NodeId): void {
    this.#heard[node]! += 1;
  }

  /** Whether anybody has said who leads. */
  get areSaid(): boolean {
    return this.#hasLeader || this.#hosts.some((host) => saidRole(host.program) !== null);
  }

  roleOf(node: NodeId): string {
    const { program } = this.#hosts[node]!;
    if (program === null) return '';
    if (this.#hosts.some((host) => saidRole(host.program) !== null))
      return saidRole(program) ?? 'running';
    return this.#hasLeader ? this.#marked[node]! : 'leader';
  }

  rankOf(node: NodeId): number {
    return (this.#hasLeader ? this.#ranks : this.#heard)[node]!;
  }
}

/** The role that a program says it has, in a public field; null: none. */
function saidRole(program: NodeProgram | null): string | null {
  const role: unknown = (program as { readonly role?: unknown } | null)?.role;
  return typeof role === 'string' && role !== '' ? role : null;
}
