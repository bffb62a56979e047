import type { TableSize } from '../../../kit/protocol.ts';
import type { ZookeeperConfig } from '../config.ts';
import { parentOf } from '../paths.ts';
import type { Change } from './txn.ts';
import type { ZnodeTree } from './znode-tree.ts';

/** ZooKeeper's watch event types. */
export type EventType = 'NodeCreated' | 'NodeDeleted' | 'NodeDataChanged' | 'NodeChildrenChanged';

export interface WatchNotification {
  readonly session: number;
  readonly event: EventType;
  readonly path: string;
}

/** The paths that a client watches, by kind. `exist` lists znodes that did not exist. */
export interface WatchLists {
  readonly data: readonly string[];
  readonly exist: readonly string[];
  readonly children: readonly string[];
}

const DATA_EVENTS = {
  created: 'NodeCreated',
  deleted: 'NodeDeleted',
  changed: 'NodeDataChanged',
} as const;

/**
 * The one-shot watches of this server's clients, on a znode's data and existence or on its
 * children.
 */
export class Watches {
  readonly #data = new Map<string, Set<number>>();
  readonly #children = new Map<string, Set<number>>();

  add(kind: 'data' | 'children', path: string, session: number): void {
    const watches = kind === 'data' ? this.#data : this.#children;
    const sessions = watches.get(path) ?? new Set();
    watches.set(path, sessions.add(session));
  }

  /**
   * Removes the watches that a change triggers and returns their notifications. A session that
   * watches both the data and the children of a deleted znode is notified once.
   */
  fire({ kind, path }: Change): readonly WatchNotification[] {
    const notifications: WatchNotification[] = take(this.#data, path).map((session) => ({
      session,
      event: DATA_EVENTS[kind],
      path,
    }));
    if (kind === 'changed' || this.#children.size === 0) return notifications;
    if (kind === 'deleted') {
      for (const session of take(this.#children, path))
        if (!notifications.some((notification) => notification.session === session))
          notifications.push({ session, event: 'NodeDeleted', path });
    }
    const parent = parentOf(path);
    for (const session of take(this.#children, parent))
      notifications.push({ session, event: 'NodeChildrenChanged', path: parent });
    return notifications;
  }

  forget(session: number): void {
    for (const watches of [this.#data, this.#children])
      for (const [path, sessions] of watches) {
        sessions.delete(session);
        if (sessions.size === 0) watches.delete(path);
      }
  }

  clear(): void {
    this.#data.clear();
    this.#children.clear();
  }

  /** The number of watches. */
  get size(): number {
    let size = 0;
    for (const watches of [this.#data, this.#children])
      for (const sessions of watches.values()) size += sessions.size;
    return size;
  }
}

/**
 * Returns the event that a watch has missed since `zxid`, based on the current tree, or null. A
 * znode that was created and deleted in between is missed, as ZooKeeper documents.
 */
export function missedSince(
  tree: ZnodeTree,
  kind: keyof WatchLists,
  path: string,
  zxid: number,
): EventType | null {
  const stat = tree.stat(path);
  if (kind === 'exist') return stat === null ? null : 'NodeCreated';
  if (stat === null) return 'NodeDeleted';
  if (kind === 'data') return stat.mzxid > zxid ? 'NodeDataChanged' : null;
  return stat.pzxid > zxid ? 'NodeChildrenChanged' : null;
}

export function measureWatches(
  size: number,
  maxSize: number,
  { watchWith }: ZookeeperConfig,
): TableSize {
  const keptBecause =
    'with watchWith: exists, a watch on a deleted znode lasts as long as its session';
  return { name: 'watches', size, maxSize, ...(watchWith === 'exists' && { keptBecause }) };
}

function take(watches: Map<string, Set<number>>, path: string): number[] {
  const sessions = watches.get(path);
  if (sessions === undefined) return [];
  watches.delete(path);
  return [...sessions];
}
