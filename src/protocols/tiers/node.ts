import type { NodeEnv, NodeId, NodeProgram, Task } from '../../sim/index.ts';
import type { ServerContext } from '../kit/protocol.ts';
import { Placement } from '../../resilience/index.ts';
import type { TierClasses } from './bugs.ts';
import { computesResults } from './cache-rules.ts';
import { CacheServers } from './cache-servers.ts';
import type { Caller, Target } from './caller.ts';
import {
  getAllServers,
  getInitialServers,
  getTier,
  type TierConfig,
  type TiersConfig,
} from './config.ts';
import { DirectSource, type Route } from './direct-source.ts';
import type { Cause, TierResponse, Write } from './messages.ts';
import { Rendezvous } from './rendezvous.ts';
import type { TiersMonitor } from './monitor.ts';
import { Primary } from './scaling/primary.ts';
import { Replica } from './scaling/replica.ts';
import type { Source } from './service.ts';
import { findRole } from './tier-roles.ts';

/**
 * The work of an application: a read fetches several rows one after another, and then computes a
 * result from them, such as a page. The result has the value of the key's own row.
 */
class ComputedSource implements Source {
  readonly #env: NodeEnv;
  readonly #rows: Source;
  readonly #tier: TierConfig;
  readonly #monitor: TiersMonitor | null;

  constructor(env: NodeEnv, rows: Source, tier: TierConfig, monitor: TiersMonitor | null) {
    this.#env = env;
    this.#rows = rows;
    this.#tier = tier;
    this.#monitor = monitor;
  }

  start(): void {
    this.#rows.start?.();
  }

  *read(key: string, cause: Cause): Task<TierResponse> {
    const { queries, computeUs } = this.#tier;
    const response = yield* this.#rows.read(key, cause);
    if (response.status !== 'ok') return response;
    for (let query = 2; query <= queries; query += 1) {
      this.#monitor?.queried();
      const related = yield* this.#rows.read(`${key}/${query}`, 'query');
      if (related.status !== 'ok') return related;
    }
    if (computeUs > 0) yield* this.#env.sleep(computeUs);
    if (this.#monitor !== null) this.#monitor.caches.computations += 1;
    return response;
  }

  write(request: Write): Task<TierResponse> {
    return this.#rows.write(request);
  }
}

const findNodeId = (env: NodeEnv, name: string): NodeId =>
  Array.from({ length: env.nodeCount }, (_, id) => id).find((id) => env.nameOf(id) === name)!;

/** Returns the ids of all servers of a tier, including those that are added later. */
const getServerIds = (env: NodeEnv, config: TiersConfig, tier: string): readonly NodeId[] =>
  getAllServers(config, tier).map((server) => findNodeId(env, server));

const getReplicaIds = (env: NodeEnv, config: TiersConfig, tier: string): readonly NodeId[] =>
  (getTier(config, tier).replicas ?? []).map((server) => findNodeId(env, server));

/** Returns the servers and the routing of a tier, for its callers. */
export function createTarget(env: NodeEnv, config: TiersConfig, name: string): Target {
  const { asks, placement, grows } = getTier(config, name);
  const servers = getServerIds(env, config, name);
  if (Object.keys(asks).length > 0) return { name, servers, findShard: null };
  const old = new Placement(getInitialServers(config, name), placement);
  if (grows === null) return { name, servers, findShard: (key) => old.serverOf(key) };
  const now = new Placement(getAllServers(config, name), placement);
  const findShard = (key: string): number =>
    (env.monotonicUs() < grows.atUs ? old : now).serverOf(key);
  return { name, servers, findShard };
}

/** Creates a server from its tier's role. */
export function createServer(
  context: ServerContext<TiersConfig, TiersMonitor>,
  classes: TierClasses,
): NodeProgram {
  const { env, config, monitor } = context;
  const tiers = Object.entries(config.tiers);
  const replicated = tiers.find(([, { replicas }]) => replicas?.includes(env.name) === true);
  if (replicated !== undefined) return new Replica(env, replicated[1], monitor);
  const name =
    tiers.find(([tier]) => getAllServers(config, tier).includes(env.name))?.[0] ?? env.name;
  const tier = getTier(config, name);
  const role = findRole(name, config.tiers);
  if (role === 'cache') return new classes.cache(env, tier, monitor);
  if (role === 'database') {
    if (tier.replicas !== null)
      return new Primary(env, tier, monitor, getReplicaIds(env, config, name));
    if (tier.grows === null) return new classes.database(env, tier, monitor);
    const neighbours = {
      before: getInitialServers(config, name),
      idOf: (one: string) => findNodeId(env, one),
    };
    return new classes.growing(env, tier, monitor, neighbours);
  }
  return createService(context, name, classes);
}

function createService(
  { env, config, monitor, keyNames }: ServerContext<TiersConfig, TiersMonitor>,
  name: string,
  classes: TierClasses,
): NodeProgram {
  const tier = getTier(config, name);
  const rendezvous = new Rendezvous(env);
  const callers = new Map<string, Caller>();
  const routesByKey = new Map<string, Route>();
  let defaultRoute: Route | undefined;
  for (const [callee, call] of Object.entries(tier.asks)) {
    const addCaller = (target: Target): Caller => {
      const caller = new classes.caller(env, target, call, rendezvous, monitor);
      callers.set(target.name, caller);
      return caller;
    };
    const writes = addCaller(createTarget(env, config, callee));
    const servers = getReplicaIds(env, config, callee);
    const replicas = { name: `${callee} replicas`, servers, findShard: null };
    const route = { writes, reads: servers.length === 0 ? writes : addCaller(replicas) };
    if (call.keys === null) defaultRoute = route;
    for (const key of call.keys ?? []) routesByKey.set(key, route);
  }
  const data = new DirectSource(routesByKey, defaultRoute);
  const { cache, consumers } = tier;
  if (consumers > 0) return new classes.queue(env, tier, data, rendezvous, monitor);
  const addComputation = (rows: Source): Source =>
    computesResults(tier) ? new ComputedSource(env, rows, tier, monitor) : rows;
  const addCache = (origin: Source): Source => {
    if (cache === null) return origin;
    const backend =
      cache.at === name
        ? new classes.cache(env, tier, monitor)
        : new CacheServers(env, getServerIds(env, config, cache.at!), cache);
    return new classes.cacheAside(
      env,
      origin,
      backend,
      { ...cache, service: name, keyNames },
      rendezvous,
      monitor,
    );
  };
  const source =
    cache?.stores === 'results' ? addCache(addComputation(data)) : addComputation(addCache(data));
  return new classes.service(env, tier, source, callers, rendezvous, monitor);
}
