import { join } from 'node:path';

import type { Server } from '../../../src/services/servers/server.ts';
import { serviceWorld, type ServiceWorld } from '../runtime/service-world.ts';

const project = join(import.meta.dirname, '../../packages');

/** Programs of `test/packages/programs` on a cluster, whose places they find in their environment. */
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

/** What they printed, without time and name. */
export const linesOf = ({ log }: ServiceWorld): string[] =>
  log.map((line) => line.split(' ').slice(2).join(' '));
