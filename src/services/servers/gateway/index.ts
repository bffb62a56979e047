import type { NodeEnv } from '../../../sim/engine/env.ts';
import { programPath } from '../../../util/package-paths.ts';
import type { Server } from '../server.ts';
import type { GatewayOptions, GatewaySettings } from './settings.ts';

export type { GatewayOptions } from './settings.ts';

/** A gateway before a service: its parts are those that scenarios have between their tiers. */
export function gateway({ to, ...options }: GatewayOptions): Server {
  if (!URL.canParse(to) || new URL(to).port === '')
    throw new TypeError(
      `a gateway leads to ${JSON.stringify(to)}: write the name and the port of a service, as http://api:3000`,
    );
  return (_machines, env, run) => {
    const settings: GatewaySettings = {
      balancer: 'round-robin',
      ejection: 'none',
      breaker: 'none',
      perSecond: 0,
      atATime: 0,
      attempts: 1,
      timeoutMs: 10_000,
      port: 80,
      ...options,
      to: originsOf(new URL(to), env),
    };
    const entry = programPath('gateway');
    return run!({ entry, env: { GATEWAY: JSON.stringify(settings) } });
  };
}

/** Of a service with replicas each one: they are called api1, api2, ... */
function originsOf({ hostname, port }: URL, env: NodeEnv): readonly string[] {
  const names = Array.from({ length: env.nodeCount }, (_, id) => env.nameOf(id));
  const replicas = names.filter((name) => name.replace(/\d+$/, '') === hostname);
  const found = names.includes(hostname) ? [hostname] : replicas;
  if (found.length === 0)
    throw new TypeError(
      `${env.name} leads to ${hostname}, and there is no service of that name: there are ${names.join(', ')}`,
    );
  return found.map((name) => `http://${name}:${port}`);
}
