import { EJECTION_PRESETS, OutlierEjection, Placement } from '../../resilience/index.ts';
import type { Message, NodeEnv, NodeId, Task } from '../../sim/index.ts';
import type { CacheSettings } from './cache-config.ts';
import type { CacheRequest } from './messages.ts';

/**
 * A client for sharded cache servers. With outlier ejection, the keys of an unresponsive server
 * temporarily move to the others.
 */
export class CacheServers {
  readonly #env: NodeEnv;
  readonly #ids: readonly NodeId[];
  readonly #timeoutUs: number;
  readonly #placement: Placement;
  readonly #ejection: OutlierEjection | null;

  constructor(env: NodeEnv, ids: readonly NodeId[], use: CacheSettings) {
    const { timeoutUs, placement, ejection } = use;
    this.#env = env;
    this.#ids = ids;
    this.#timeoutUs = timeoutUs;
    this.#placement = new Placement(
      ids.map((id) => env.nameOf(id)),
      placement,
    );
    this.#ejection =
      ejection === 'none'
        ? null
        : new OutlierEjection(ids.length, EJECTION_PRESETS[ejection], () => env.monotonicUs());
  }

  /** Sends a request to the key's server. Returns `fallback` on a timeout. */
  *call<Reply extends Message>(request: CacheRequest, fallback: Reply): Task<Reply> {
    const ejection = this.#ejection;
    const server = this.#placement.serverOf(
      request.key,
      ejection === null ? undefined : (one) => ejection.isOut(one),
    );
    ejection?.chosen(server);
    const result = yield* this.#env.call<Reply>(this.#ids[server]!, request, this.#timeoutUs);
    ejection?.called(server, result.ok);
    return result.ok ? result.message : fallback;
  }
}
