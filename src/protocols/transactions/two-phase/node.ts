import type { ServerContext } from '../../kit/protocol.ts';
import { CommitClient } from './client.ts';
import type { CommitConfig } from './config.ts';
import { Coordinator } from './coordinator.ts';
import type { CommitMonitor } from './monitor.ts';
import { Participant } from './participant.ts';

export interface CommitClasses {
  readonly coordinator: typeof Coordinator;
  readonly participant: typeof Participant;
  readonly client: typeof CommitClient;
}

export const CORRECT: CommitClasses = {
  coordinator: Coordinator,
  participant: Participant,
  client: CommitClient,
};

/**
 * The first `coordinators` servers of the topology are coordinators, and the others are resource
 * managers.
 */
export function createServer(
  { env, config, servers, monitor }: ServerContext<CommitConfig, CommitMonitor>,
  classes: CommitClasses,
): Coordinator | Participant {
  const coordinators = servers.slice(0, config.coordinators);
  if (coordinators.includes(env.id)) {
    const managers = servers.slice(config.coordinators);
    const coordinator = new classes.coordinator(env, config, managers, monitor);
    monitor?.waits.watchCoordinator(coordinator);
    return coordinator;
  }
  const participant = new classes.participant(env, config, coordinators, monitor);
  monitor?.waits.watchParticipant(participant);
  return participant;
}
