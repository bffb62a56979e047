import { compareConsensus, type ConsensusMetrics } from '../../src/bench/consensus/compare.ts';
import type { OperationCost } from '../../src/bench/consensus/fault-free-cost.ts';
import { markdown, mergeEqualRows, type Table } from './table.ts';

/** Builds the table of tolerated failures and failover time by cluster size. */
function failureTable(metrics: readonly ConsensusMetrics[]): Table {
  return [
    ['servers', 'protocol', 'tolerated failures', 'failover p50', 'failover p95'],
    ...metrics.map(({ servers, protocol, survives, leaderless: { medianUs, us95 } }) => [
      String(servers),
      protocol,
      String(survives),
      formatMilliseconds(medianUs),
      formatMilliseconds(us95),
    ]),
  ];
}

function costTable(metrics: readonly ConsensusMetrics[]): Table {
  return [
    [
      'servers',
      'protocol',
      'messages per write',
      'fsyncs per write',
      'messages per read',
      'write at leader',
      'write at follower',
      'read at leader',
    ],
    ...metrics.map(({ servers, protocol, cost }) => [
      String(servers),
      protocol,
      String(cost.writeAtLeader.messages),
      String(cost.writeAtLeader.syncs),
      String(cost.readAtLeader.messages),
      formatLatency(cost.writeAtLeader),
      formatLatency(cost.writeAtFollower),
      formatLatency(cost.readAtLeader),
    ]),
  ];
}

/** Formats latency in message delays and fsyncs, which is independent of network and disk speed. */
function formatLatency({ delays, syncsAwaited }: OperationCost): string {
  return `${delays} delays${syncsAwaited === 0 ? '' : ` + ${syncsAwaited} fsync`}`;
}

function formatMilliseconds(us: number): string {
  return `${Math.round(us / 1_000)} ms`;
}

/** Returns the Markdown tables, keyed by the block names in the page. */
export function consensusTables(): Readonly<Record<string, string>> {
  const metrics = compareConsensus();
  return {
    cost: markdown(mergeEqualRows(costTable(metrics), 1)),
    failures: markdown(failureTable(metrics)),
  };
}
