import type { ServerContext } from '../../kit/protocol.ts';
import type { ThreePhaseConfig } from './config.ts';
import { ThreePhaseCoordinator } from './coordinator.ts';
import type { ThreePhaseMonitor } from './monitor.ts';
import { ThreePhaseParticipant } from './participant.ts';

export interface ServerClasses {
  readonly coordinator: typeof ThreePhaseCoordinator;
  readonly participant: typeof ThreePhaseParticipant;
}

export const CORRECT: ServerClasses = {
  coordinator: ThreePhaseCoordinator,
  participant: ThreePhaseParticipant,
};

/** The first server of the topology is the coordinator, and the others are resource managers. */
export function createServer(
  { env, config, servers, monitor }: ServerContext<ThreePhaseConfig, ThreePhaseMonitor>,
  classes: ServerClasses,
): ThreePhaseCoordinator | ThreePhaseParticipant {
  return env.id === servers[0]
    ? new classes.coordinator(env, config, servers.slice(1), monitor)
    : new classes.participant(env, config, servers[0]!, monitor);
}
