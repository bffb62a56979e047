import type { NodeId } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { isNewer, type Stored } from './stored.ts';

interface Hint {
  readonly stored: Stored;
  readonly sinceUs: number;
}

/** Hinted handoff: stores writes for unreachable servers until they are delivered or expire. */
export class Hints {
  readonly #ttlUs: number;
  readonly #byServer = new Map<NodeId, Map<string, Hint>>();

  constructor(ttlUs: number) {
    this.#ttlUs = ttlUs;
  }

  add(server: NodeId, stored: Stored, nowUs: number): void {
    if (this.#ttlUs === 0) return;
    const hints = getOrCreate(this.#byServer, server, () => new Map<string, Hint>());
    if (isNewer(stored, hints.get(stored.key)?.stored))
      hints.set(stored.key, { stored, sinceUs: nowUs });
  }

  delivered(server: NodeId, stored: Stored): void {
    const hints = this.#byServer.get(server);
    if (hints?.get(stored.key)?.stored === stored) hints.delete(stored.key);
  }

  /** Yields each undelivered hint with its destination, and drops the expired ones. */
  *due(nowUs: number): Iterable<readonly [NodeId, Stored]> {
    for (const [server, hints] of this.#byServer)
      for (const [key, { stored, sinceUs }] of hints)
        if (nowUs - sinceUs > this.#ttlUs) hints.delete(key);
        else yield [server, stored];
  }
}
