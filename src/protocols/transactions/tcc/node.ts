import type { ServerContext } from '../../kit/protocol.ts';
import type { TccConfig } from './config.ts';
import { TccCoordinator } from './coordinator.ts';
import type { TccMonitor } from './monitor.ts';
import { Service } from './service.ts';

export interface ServerClasses {
  readonly coordinator: typeof TccCoordinator;
  readonly service: typeof Service;
}

export const CORRECT: ServerClasses = { coordinator: TccCoordinator, service: Service };

/**
 * The first server of the topology is the coordinator, and the others are services with accounts.
 */
export function createServer(
  { env, config, servers, monitor }: ServerContext<TccConfig, TccMonitor>,
  classes: ServerClasses,
): TccCoordinator | Service {
  if (env.id !== servers[0]) return new classes.service(env, config, monitor);
  const coordinator = new classes.coordinator(env, config, servers.slice(1), monitor);
  monitor?.waits.watch(coordinator);
  return coordinator;
}
