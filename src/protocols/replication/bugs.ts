import type { PlantedBug } from '../kit/protocol.ts';
import { agreementBugs } from './bugs/agreement-bugs.ts';
import { lateMessageBugs } from './bugs/late-message-bugs.ts';
import { levelBugs } from './bugs/level-bugs.ts';
import { primaryBugs } from './bugs/primary-bugs.ts';
import { quorumBugs } from './bugs/quorum-bugs.ts';
import { regionBugs } from './bugs/region-bugs.ts';
import { speedBugs } from './bugs/speed-bugs.ts';
import type { StoreClasses } from './node.ts';

/** Each bug overrides one rule of the correct implementation. */
export const bugs: readonly PlantedBug<StoreClasses>[] = [
  ...primaryBugs,
  ...quorumBugs,
  ...agreementBugs,
  ...regionBugs,
  ...lateMessageBugs,
  ...levelBugs,
  ...speedBugs,
];
