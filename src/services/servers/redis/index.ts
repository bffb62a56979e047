import { registerEndpoint } from '../endpoints.ts';
import type { Server } from '../server.ts';
import type { RedisServerOptions } from './options.ts';
import { RedisServer } from './redis-server.ts';

export type { Persistence, RedisServerOptions } from './options.ts';

/** Creates a simulated Redis server, reachable at `redis://<node>:6379`. */
export function redis({
  persistence = 'snapshots',
  password,
  port = 6379,
}: RedisServerOptions = {}): Server {
  const settings = { persistence, password: password ?? null, port };
  return ({ tcp }, env) => {
    registerEndpoint(env, { kind: 'redis', ...settings });
    return new RedisServer(tcp, env, settings);
  };
}
