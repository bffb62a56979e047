import type { NodeEnv, NodeId, NodeProgram } from '../../sim/engine/env.ts';
import type { ServerContext } from '../kit/protocol.ts';
import { Placement } from '../../resilience/placement.ts';
import type { TierClasses } from './bugs.ts';
import { CacheAside } from './cache-aside.ts';
import { CacheServers } from './cache-servers.ts';
import { Caller, type Target } from './caller.ts';
import { allServersOf, serversOf, tierOf, type TiersConfig } from './config.ts';
import { DirectSource } from './direct-source.ts';
import { Meetings } from './meetings.ts';
import type { TiersMonitor } from './monitor.ts';

const idNamed = (env: NodeEnv, name: string): NodeId =>
  Array.from({ length: env.nodeCount }, (_, id) => id).find((id) => env.nameOf(id) === name)!;

/** Returns the ids of all servers of a tier, including those that are added later. */
const idsOf = (env: NodeEnv, config: TiersConfig, tier: string): readonly NodeId[] =>
  allServersOf(config, tier).map((server) => idNamed(env, server));

/** Returns the servers and the routing of a tier, for its callers. */
export function targetOf(env: NodeEnv, config: TiersConfig, name: string): Target {
  const { asks, placement, grows } = tierOf(config, name);
  const servers = idsOf(env, config, name);
  if (Object.keys(asks).length > 0) return { name, servers, placeOf: null };
  const old = new Placement(serversOf(config, name), placement);
  if (grows === null) return { name, servers, placeOf: (key) => old.serverOf(key) };
  const now = new Placement(allServersOf(config, name), placement);
  const placeOf = (key: string): number =>
    (env.monotonicUs() < grows.atUs ? old : now).serverOf(key);
  return { name, servers, placeOf };
}

/**
 * Creates a server from its tier's role: a cache if another tier uses it as one, a service if it
 * calls other tiers, and otherwise a database.
 */
export function createServer(
  { env, config, monitor }: ServerContext<TiersConfig, TiersMonitor>,
  classes: TierClasses,
): NodeProgram {
  const tiers = Object.entries(config.tiers);
  const name =
    tiers.find(([tier]) => allServersOf(config, tier).includes(env.name))?.[0] ?? env.name;
  const tier = tierOf(config, name);
  if (tiers.some(([user, { cache }]) => cache?.at === name && user !== name))
    return new classes.cache(env, tier);
  if (Object.keys(tier.asks).length === 0) {
    if (tier.grows === null) return new classes.database(env, tier, monitor);
    const neighbours = {
      before: serversOf(config, name),
      idOf: (one: string) => idNamed(env, one),
    };
    return new classes.growing(env, tier, monitor, neighbours);
  }
  return createService(env, config, name, monitor, classes);
}

function createService(
  env: NodeEnv,
  config: TiersConfig,
  name: string,
  monitor: TiersMonitor | null,
  classes: TierClasses,
): NodeProgram {
  const tier = tierOf(config, name);
  const meetings = new Meetings(env);
  const callers = new Map(
    Object.entries(tier.asks).map(([asked, call]) => {
      const target = targetOf(env, config, asked);
      return [asked, new Caller(env, target, call, meetings, monitor)] as const;
    }),
  );
  const elsewhere = new Map(
    Object.entries(tier.asks).flatMap(([name, { keys }]) =>
      (keys ?? []).map((key) => [key, callers.get(name)!] as const),
    ),
  );
  const usual = Object.entries(tier.asks).find(([, { keys }]) => keys === null)?.[0];
  const data = new DirectSource(elsewhere, callers.get(usual!));
  const { cache, consumers } = tier;
  if (consumers > 0) return new classes.queue(env, tier, data, meetings, monitor);
  if (cache === null) return new classes.service(env, tier, data, callers, meetings, monitor);
  const at =
    cache.at === name
      ? new classes.cache(env, tier)
      : new CacheServers(env, idsOf(env, config, cache.at!), cache);
  const source = new CacheAside(env, data, at, cache, meetings, monitor);
  return new classes.service(env, tier, source, callers, meetings, monitor);
}
