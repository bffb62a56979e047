// Overview: A load balancer and API gateway. `program.ts` is an ordinary Node.js reverse proxy that
// runs as a simulated process.

import type { NodeEnv } from '../../../sim/index.ts';
import { programPath } from '../../../util/index.ts';
import type { Server } from '../server.ts';
import type { GatewayOptions, GatewaySettings } from './settings.ts';

export type { GatewayOptions } from './settings.ts';

/**
 * Creates an API gateway and load balancer in front of a service. It uses the same resilience
 * components as the `tiers` protocol.
 */
export function gateway({ to, ...options }: GatewayOptions): Server {
  if (!URL.canParse(to) || new URL(to).port === '')
    throw new TypeError(
      `gateway(): to: expected a URL with a service name and a port, such as http://api:3000, got ${JSON.stringify(to)}`,
    );
  return (_machines, env, run) => {
    const settings: GatewaySettings = {
      balancer: 'round-robin',
      ejection: 'none',
      breaker: 'none',
      perSecond: 0,
      maxConcurrency: 0,
      attempts: 1,
      timeoutMs: 10_000,
      port: 80,
      ...options,
      to: resolveOrigins(new URL(to), env),
    };
    const entry = programPath('gateway');
    return run!({ entry, env: { GATEWAY: JSON.stringify(settings) } });
  };
}

/** Returns the origin of the service, or one origin for each of its replicas (api1, api2, ...). */
function resolveOrigins({ hostname, port }: URL, env: NodeEnv): readonly string[] {
  const names = Array.from({ length: env.nodeCount }, (_, id) => env.nameOf(id));
  const replicas = names.filter((name) => name.replace(/\d+$/, '') === hostname);
  const found = names.includes(hostname) ? [hostname] : replicas;
  if (found.length === 0)
    throw new TypeError(
      `${env.name}: to: unknown service '${hostname}'. Available names: ${names.join(', ')}`,
    );
  return found.map((name) => `http://${name}:${port}`);
}
