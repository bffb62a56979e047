import { compareConsensus, type ConsensusFigures } from '../../src/bench/consensus/compare.ts';
import type { OperationCost } from '../../src/bench/consensus/calm-cost.ts';
import { markdown, type Table } from './table.ts';

/** Builds the table of tolerated failures and failover time by cluster size. */
function failureTable(figures: readonly ConsensusFigures[]): Table {
  return [
    ['servers', 'protocol', 'tolerated failures', 'failover p50', 'failover p95'],
    ...figures.map(({ servers, protocol, survives, leaderless: { medianUs, us95 } }) => [
      String(servers),
      protocol,
      String(survives),
      milliseconds(medianUs),
      milliseconds(us95),
    ]),
  ];
}

function costTable(figures: readonly ConsensusFigures[]): Table {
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
    ...figures.map(({ servers, protocol, cost }) => [
      String(servers),
      protocol,
      String(cost.writeAtLeader.messages),
      String(cost.writeAtLeader.syncs),
      String(cost.readAtLeader.messages),
      latency(cost.writeAtLeader),
      latency(cost.writeAtFollower),
      latency(cost.readAtLeader),
    ]),
  ];
}

/** Formats latency in message delays and fsyncs, which is independent of network and disk speed. */
function latency({ delays, syncsAwaited }: OperationCost): string {
  return `${delays} delays${syncsAwaited === 0 ? '' : ` + ${syncsAwaited} fsync`}`;
}

function milliseconds(us: number): string {
  return `${Math.round(us / 1_000)} ms`;
}

/** Returns the Markdown tables, keyed by the block names in the page. */
export function consensusTables(): Readonly<Record<string, string>> {
  const figures = compareConsensus();
  return { cost: markdown(costTable(figures)), failures: markdown(failureTable(figures)) };
}
