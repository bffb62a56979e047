import type { QueueEntry } from '../../kit/lock-timeline.ts';
import { nameOf } from './paths.ts';
import { parseOwner } from './queue-rules.ts';

/** Records the lifetimes of the sequential znodes in the reference tree, for the lock timeline. */
export class QueueLog {
  readonly #znodes: Omit<QueueEntry, 'owner'>[] = [];

  get entries(): readonly QueueEntry[] {
    return this.#znodes
      .filter(({ path }) => /\d{9}$/.test(path))
      .map((znode) => ({ ...znode, owner: parseOwner(nameOf(znode.path)) }));
  }

  created(path: string, fromUs: number): void {
    this.#znodes.push({ path, fromUs, toUs: null, isExpired: false });
  }

  deleted(path: string, toUs: number, isExpired: boolean): void {
    const znode = this.#znodes.findLast((other) => other.path === path);
    if (znode !== undefined) Object.assign(znode, { toUs, isExpired });
  }
}
