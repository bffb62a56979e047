import { compareConsensus, type ConsensusFigures } from '../../src/bench/consensus/compare.ts';
import type { OperationCost } from '../../src/bench/consensus/calm-cost.ts';
import { markdown, type Table } from './table.ts';

/** What a cluster of each size survives, and how soon it has a leader again. */
function failureTable(figures: readonly ConsensusFigures[]): Table {
  return [
    [
      'servers',
      'protocol',
      'may be down',
      'no leader, half of the runs',
      'no leader, 95 of 100 runs',
    ],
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
      'messages a write',
      'syncs a write',
      'messages a read',
      'write, asked at the leader',
      'write, asked at a follower',
      'read, asked at the leader',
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

/** In message delays: what the links and disks make of it is up to them. */
function latency({ delays, syncsAwaited }: OperationCost): string {
  return `${delays} delays${syncsAwaited === 0 ? '' : ` + ${syncsAwaited} sync`}`;
}

function milliseconds(us: number): string {
  return `${Math.round(us / 1_000)} ms`;
}

/** In Markdown, by the name under which the page asks for them. */
export function consensusTables(): Readonly<Record<string, string>> {
  const figures = compareConsensus();
  return { cost: markdown(costTable(figures)), failures: markdown(failureTable(figures)) };
}
