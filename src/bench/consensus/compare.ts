// Overview: Compares Raft and Multi-Paxos in simulated time, without faults (`fault-free-cost.ts`)
// and under failures (`failures.ts`).

import type { Metrics } from '../speed/engine-bench.ts';
import { measureFaultFreeCost, type FaultFreeCost } from './fault-free-cost.ts';
import { leaderless, survives, type Leaderless } from './failures.ts';

/** The measurements of one protocol at one cluster size. */
export interface ConsensusMetrics {
  readonly protocol: string;
  readonly servers: number;
  /** Number of server failures that the cluster tolerates. */
  readonly survives: number;
  readonly cost: FaultFreeCost;
  readonly leaderless: Leaderless;
}

const CONSENSUS_PROTOCOLS = ['raft', 'multi-paxos'] as const;
const CLUSTER_SIZES = [3, 4, 5, 6, 7] as const;

/**
 * Measures each protocol with the same network, operations and seeds. All results are counts or
 * simulated times, so they are the same on every machine.
 */
export function compareConsensus(): readonly ConsensusMetrics[] {
  return CLUSTER_SIZES.flatMap((servers) =>
    CONSENSUS_PROTOCOLS.map((protocol) => ({
      protocol,
      servers,
      survives: survives(protocol, servers),
      cost: measureFaultFreeCost(protocol, servers),
      leaderless: leaderless(protocol, servers),
    })),
  );
}

/** Returns the comparison as named metrics, for `bench consensus`. */
export function benchConsensus(): Metrics {
  return Object.fromEntries(
    compareConsensus().flatMap(({ protocol, servers, survives: down, cost, leaderless: gap }) =>
      Object.entries({
        survives: down,
        messagesPerWrite: cost.writeAtLeader.messages,
        syncsPerWrite: cost.writeAtLeader.syncs,
        messagesPerRead: cost.readAtLeader.messages,
        writeDelays: cost.writeAtLeader.delays,
        writeDelaysAtFollower: cost.writeAtFollower.delays,
        readDelays: cost.readAtLeader.delays,
        leaderlessMedianUs: gap.medianUs,
        leaderless95Us: gap.us95,
      }).map(([name, value]) => [`${protocol}.${servers}.${name}`, value]),
    ),
  );
}
