import { nameOf, parentOf } from './paths.ts';
import { isSameHolder, parseKind } from './queue-rules.ts';
import type { Txn } from './server/txn.ts';
import type { ZnodeTree } from './server/znode-tree.ts';

const CONTENDER_NAME = /-(lock|read|writ|leas)-/;

/** Returns whether a path is a lock's queue or a semaphore's list of leases. */
export function isQueue(folder: string): boolean {
  return /^\/lock\/[^/]+(\/locks|\/leases)?$/.test(folder);
}

/**
 * Orders queues by czxid, regardless of the names. The exception is a downgraded reader, which has
 * the sequence number of its session's writer and is placed directly behind it.
 */
export class QueueOrder {
  /** Maps the czxid of a downgraded reader to the czxid of its writer. */
  readonly #ranks = new Map<number, number>();

  /** Called before a create is applied to `tree`. */
  creating(txn: Txn & { readonly op: 'create' }, zxid: number, tree: ZnodeTree): void {
    if (txn.sequential) return;
    const folder = parentOf(txn.path);
    const readerName = nameOf(txn.path);
    if (parseKind(readerName) !== 'read' || !isQueue(folder)) return;
    const writer = (tree.children(folder) ?? [])
      .filter((name) => parseKind(name) === 'writ' && isSameHolder(name, readerName))
      .map((name) => tree.stat(`${folder}/${name}`)!)
      .find(({ ephemeralOwner }) => ephemeralOwner === txn.session);
    if (writer !== undefined) this.#ranks.set(zxid, writer.czxid);
  }

  /** Returns the zxid that determines the queue position of the znode created at `czxid`. */
  rankOf(czxid: number): number {
    return this.#ranks.get(czxid) ?? czxid;
  }

  /** Returns the queue under `folder` in order, restricted to `names` if that is set. */
  list(tree: ZnodeTree, folder: string, names: readonly string[] | null = null): readonly string[] {
    const below = tree.below(folder);
    if (below === null) return [];
    const nodes = names === null ? [...below.values()] : names.map((name) => below.get(name)!);
    const queue = nodes.filter(({ name }) => CONTENDER_NAME.test(name));
    if (queue.length > 1)
      queue.sort((a, b) => this.rankOf(a.czxid) - this.rankOf(b.czxid) || a.czxid - b.czxid);
    return queue.map(({ name }) => name);
  }

  /** Returns a session's znodes in the queue, in order. */
  listForSession(tree: ZnodeTree, folder: string, session: number): readonly string[] {
    const paths = tree.ephemeralsOf(session).filter((path) => parentOf(path) === folder);
    return this.list(tree, folder, paths.map(nameOf));
  }
}
