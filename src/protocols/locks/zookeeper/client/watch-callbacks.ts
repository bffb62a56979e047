import type { Read, WatchEvent, ZkReply } from '../messages.ts';
import type { WatchLists } from '../server/watches.ts';

export type OnEvent = (event: WatchEvent) => void;

/** The lists from which each event removes a path. A deletion removes it from all of them. */
const LISTS: Readonly<Record<WatchEvent['event'], readonly (keyof WatchLists)[]>> = {
  NodeCreated: ['data', 'exist'],
  NodeDataChanged: ['data', 'exist'],
  NodeChildrenChanged: ['children'],
  NodeDeleted: ['data', 'exist', 'children'],
};

/**
 * A client's watches: the callbacks to run when one fires, and the paths to restore on another
 * server.
 */
export class WatchCallbacks {
  readonly #lists: Readonly<Record<keyof WatchLists, Map<string, OnEvent[]>>> = {
    data: new Map(),
    exist: new Map(),
    children: new Map(),
  };

  /** Registers the watch of a completed read. Only `Exists` leaves a watch on a missing znode. */
  add(type: Read['type'], path: string, response: ZkReply, onEvent: OnEvent): void {
    const exists = response.status === 'ok';
    if (!exists && type !== 'Exists') return;
    const list = type === 'GetChildren' ? 'children' : exists ? 'data' : 'exist';
    const callbacks = this.#lists[list].get(path) ?? [];
    callbacks.push(onEvent);
    this.#lists[list].set(path, callbacks);
  }

  take(event: WatchEvent): void {
    for (const list of LISTS[event.event]) {
      const callbacks = this.#lists[list].get(event.path) ?? [];
      this.#lists[list].delete(event.path);
      for (const onEvent of callbacks) onEvent(event);
    }
  }

  get size(): number {
    return Object.values(this.#lists).flatMap((list) => [...list.values()].flat()).length;
  }

  lists(): WatchLists {
    const { data, exist, children } = this.#lists;
    return { data: [...data.keys()], exist: [...exist.keys()], children: [...children.keys()] };
  }

  clear(): void {
    for (const list of Object.values(this.#lists)) list.clear();
  }
}
