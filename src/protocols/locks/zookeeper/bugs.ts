import type { PlantedBug } from '../../kit/protocol.ts';
import { beliefBugs } from './bugs/belief.ts';
import { queueBugs } from './bugs/queue.ts';
import { releaseBugs } from './bugs/release.ts';
import { revokeBugs } from './bugs/revoke.ts';
import { serviceBugs } from './bugs/service.ts';
import { sharedBugs } from './bugs/shared.ts';
import type { ZookeeperClasses } from './classes.ts';

/** Each bug overrides one rule of the correct code. */
export const bugs: readonly PlantedBug<ZookeeperClasses>[] = [
  ...queueBugs,
  ...releaseBugs,
  ...beliefBugs,
  ...sharedBugs,
  ...revokeBugs,
  ...serviceBugs,
];
