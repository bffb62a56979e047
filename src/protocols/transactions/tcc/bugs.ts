import type { PlantedBug } from '../../kit/protocol.ts';
import { storeBugs } from './bugs/store-bugs.ts';
import { storageBugs } from './bugs/storage-bugs.ts';
import { coordinatorBugs } from './bugs/coordinator-bugs.ts';
import { retentionBugs } from './bugs/retention-bugs.ts';
import { serviceBugs } from './bugs/service-bugs.ts';
import { speedBugs } from './bugs/speed-bugs.ts';
import type { ServerClasses } from './node.ts';

/** Each bug overrides one rule of the correct implementation. */
export const bugs: readonly PlantedBug<ServerClasses>[] = [
  ...storeBugs,
  ...serviceBugs,
  ...coordinatorBugs,
  ...storageBugs,
  ...retentionBugs,
  ...speedBugs,
];
