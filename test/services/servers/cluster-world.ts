import { join } from 'node:path';

import type { Server } from '../../../src/services/servers/server.ts';
import { serviceWorld, type ServiceWorld } from '../runtime/service-world.ts';

const project = join(import.meta.dirname, '../../packages');

/**
 * Runs programs from `test/packages/programs` against a cluster, whose addresses they get from
 * `env`.
 */
export function clusterWorld(
  members: readonly string[],
  member: Server,
  env: Readonly<Record<string, string>>,
  programs: readonly string[],
): ServiceWorld {
  return serviceWorld({
    project,
    guard: false,
    servers: Object.fromEntries(members.map((name) => [name, member])),
    services: Object.fromEntries(
      programs.map((program, at) => [
        `app${at + 1}`,
        { entry: join(project, 'programs', program), env },
      ]),
    ),
  });
}

/** Returns the log lines without their time and node. */
export const linesOf = ({ log }: ServiceWorld): string[] =>
  log.map((line) => line.split(' ').slice(2).join(' '));
