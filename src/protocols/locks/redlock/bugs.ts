import type { PlantedBug } from '../../kit/protocol.ts';
import { attemptBugs } from './bugs/attempts.ts';
import { extensionBugs } from './bugs/extension.ts';
import { fencingBugs } from './bugs/fencing.ts';
import { fairBugs } from './bugs/fair.ts';
import { releaseBugs } from './bugs/release.ts';
import { serverBugs } from './bugs/server.ts';
import { timeBugs } from './bugs/time.ts';
import { setBugs } from './bugs/sets.ts';
import { waitingBugs } from './bugs/waiting.ts';
import { voteBugs } from './bugs/votes.ts';
import type { RedlockClasses } from './classes.ts';

/** Each bug overrides one rule of the correct code. */
export const bugs: readonly PlantedBug<RedlockClasses>[] = [
  ...voteBugs,
  ...timeBugs,
  ...attemptBugs,
  ...releaseBugs,
  ...extensionBugs,
  ...fencingBugs,
  ...serverBugs,
  ...fairBugs,
  ...waitingBugs,
  ...setBugs,
];
