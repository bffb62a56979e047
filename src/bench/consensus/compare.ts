import type { Metrics } from '../speed/engine-bench.ts';
import { calmCost, type CalmCost } from './calm-cost.ts';
import { leaderless, survives, type Leaderless } from './failures.ts';

/** One protocol with so many servers. */
export interface ConsensusFigures {
  readonly protocol: string;
  readonly servers: number;
  /** Servers that may be down while the others serve. */
  readonly survives: number;
  readonly cost: CalmCost;
  readonly leaderless: Leaderless;
}

const CONSENSUS_PROTOCOLS = ['raft', 'multi-paxos'] as const;
const CLUSTER_SIZES = [3, 4, 5, 6, 7] as const;

/** The same network, the same operations, the same seeds: virtual time and counts, equal on every machine. */
export function compareConsensus(): readonly ConsensusFigures[] {
  return CLUSTER_SIZES.flatMap((servers) =>
    CONSENSUS_PROTOCOLS.map((protocol) => ({
      protocol,
      servers,
      survives: survives(protocol, servers),
      cost: calmCost(protocol, servers),
      leaderless: leaderless(protocol, servers),
    })),
  );
}

/** `bench consensus`: the same as numbers by name. */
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
