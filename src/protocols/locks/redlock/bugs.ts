import type { PlantedBug } from '../../kit/protocol.ts';
import { attemptBugs } from './bugs/attempts.ts';
import { extensionBugs } from './bugs/extension.ts';
import { fencingBugs } from './bugs/fencing.ts';
import { fairBugs } from './bugs/fair.ts';
import { releaseBugs } from './bugs/release.ts';
import { storageBugs } from './bugs/storage.ts';
import { serverBugs } from './bugs/server.ts';
import { timeBugs } from './bugs/time.ts';
import { setBugs } from './bugs/sets.ts';
import { waitingBugs } from './bugs/waiting.ts';
import { voteBugs } from './bugs/votes.ts';
import type { RedlockClasses } from './classes.ts';
import type { RedlockConfig } from './config.ts';

/** Each bug overrides one rule of the correct code. */
export const bugs: readonly PlantedBug<RedlockClasses>[] = [
  ...voteBugs,
  ...timeBugs,
  ...attemptBugs,
  ...releaseBugs,
  ...extensionBugs,
  ...fencingBugs,
  ...serverBugs,
  ...storageBugs,
  ...fairBugs,
  ...waitingBugs,
  ...setBugs,
];

/** The fair lock is a class of its own, so a bug in the other lock never runs. */
export function findObstacle(
  { classes = {} }: PlantedBug<RedlockClasses>,
  { fair }: RedlockConfig,
): string | null {
  const unused = fair ? classes.lock : classes.fairLock;
  return unused === undefined ? null : `it needs fair: ${String(!fair)}`;
}
