import { classesWith, type PlantedBug } from '../kit/planted.ts';
import type { BugDefinition } from '../kit/protocol.ts';
import { agreementBugs } from './bugs/agreement-bugs.ts';
import { primaryBugs } from './bugs/primary-bugs.ts';
import { quorumBugs } from './bugs/quorum-bugs.ts';
import { regionBugs } from './bugs/region-bugs.ts';
import { ChainNode } from './chain/chain-node.ts';
import { Master } from './chain/master.ts';
import { StoreClient } from './client.ts';
import type { StoreClasses } from './node.ts';
import { Replica } from './primary/replica.ts';
import { AgreeingNode } from './quorum/agreeing-node.ts';
import { QuorumNode } from './quorum/quorum-node.ts';
import { RegionNode } from './regions/region-node.ts';

const planted: readonly PlantedBug<StoreClasses>[] = [
  ...primaryBugs,
  ...quorumBugs,
  ...agreementBugs,
  ...regionBugs,
];

/** The zoo: each bug a small override of one rule of the correct code. */
export const bugs: readonly BugDefinition[] = planted.map(({ definition }) => definition);

/** The classes to run: the correct ones, or those with the bug planted. */
export function classesFor(id: string | null): StoreClasses {
  const correct: StoreClasses = {
    client: StoreClient,
    replica: Replica,
    quorum: QuorumNode,
    agreeing: AgreeingNode,
    region: RegionNode,
    chain: ChainNode,
    master: Master,
  };
  return classesWith('replication', planted, correct, id);
}
