import type { ServerContext } from '../../kit/protocol.ts';
import { AtCoordinator } from './at-coordinator.ts';
import type { SagaConfig } from './config.ts';
import { SagaCoordinator } from './coordinator.ts';
import type { SagaMonitor } from './monitor.ts';
import { SagaService } from './service.ts';

export interface ServerClasses {
  readonly coordinator: typeof SagaCoordinator;
  /** Used with `undo: image`. */
  readonly atCoordinator: typeof SagaCoordinator;
  readonly service: typeof SagaService;
}

export const CORRECT: ServerClasses = {
  coordinator: SagaCoordinator,
  atCoordinator: AtCoordinator,
  service: SagaService,
};

/**
 * The first server of the topology is the coordinator, and the others are services with accounts.
 */
export function createServer(
  { env, config, servers, monitor }: ServerContext<SagaConfig, SagaMonitor>,
  classes: ServerClasses,
): SagaCoordinator | SagaService {
  if (env.id !== servers[0]) return new classes.service(env, config, monitor);
  const coordinator = config.undo === 'image' ? classes.atCoordinator : classes.coordinator;
  return new coordinator(env, config, servers.slice(1), monitor);
}
