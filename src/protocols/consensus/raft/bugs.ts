import type { PlantedBug } from '../../kit/protocol.ts';
import { clientBugs } from './bugs/clients.ts';
import { commitBugs } from './bugs/commit.ts';
import { durabilityBugs } from './bugs/durability.ts';
import { edgeBugs } from './bugs/edges.ts';
import { electionBugs } from './bugs/election.ts';
import { membershipBugs } from './bugs/membership.ts';
import { readBugs } from './bugs/reads.ts';
import { recoveryBugs } from './bugs/recovery.ts';
import { replicationBugs } from './bugs/replication.ts';
import { restartBugs } from './bugs/restart.ts';
import { snapshotBugs } from './bugs/snapshots.ts';
import { speedBugs } from './bugs/speed.ts';
import { setups } from './bugs/setups.ts';
import type { RaftClasses } from './node.ts';

const planted: readonly PlantedBug<RaftClasses>[] = [
  ...electionBugs,
  ...replicationBugs,
  ...commitBugs,
  ...durabilityBugs,
  ...readBugs,
  ...snapshotBugs,
  ...membershipBugs,
  ...clientBugs,
  ...edgeBugs,
  ...recoveryBugs,
  ...restartBugs,
  ...speedBugs,
];

/** Each bug overrides one rule of the correct implementation. */
export const bugs: readonly PlantedBug<RaftClasses>[] = planted.map((bug) => {
  const setup = setups[bug.id];
  return setup === undefined ? bug : { ...bug, setup };
});
