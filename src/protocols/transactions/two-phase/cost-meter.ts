import type { NodeId } from '../../../sim/engine/env.ts';
import { AUDITS, FORCED_WRITES, MESSAGES } from '../../kit/shared-metrics.ts';
import type { MetricValues } from '../../kit/protocol.ts';
import { BranchSpans } from './branch-spans.ts';

export const METRICS = {
  messages: MESSAGES,
  'forced-writes': FORCED_WRITES,
  'in-doubt-max': { unit: 'us', description: 'the longest time from a yes to its decision' },
  'in-doubt-mean': { unit: 'us', description: 'average time from a yes to its decision' },
  'lock-time-mean': { unit: 'us', description: 'how long a branch held its rows, on average' },
  'lock-time-max': { unit: 'us', description: 'how long a branch held its rows at most' },
  'blocked-requests': {
    unit: 'count',
    description: 'waits for a row of a branch that was in doubt',
  },
  'blocked-max': { unit: 'us', description: 'the longest wait for a row of a branch in doubt' },
  'heuristic-ends': {
    unit: 'count',
    description: 'branches that a resource manager ended without being told',
  },
  audits: AUDITS,
  committed: { unit: 'count', description: 'transactions that were decided with commit' },
} as const;

/** What a run cost: messages, how long promises bound, how long rows were locked, and who waited for them. */
export class CostMeter {
  readonly #sent = new Map<string, { count: number }>();
  /** From a yes until its decision. */
  readonly doubt = new BranchSpans();
  /** From the first row a branch gets until it ends. */
  readonly locked = new BranchSpans();
  /** Waits for a row that a branch in doubt holds: work that is blocked. */
  readonly blocked = new BranchSpans();
  /** Branches ended without being told. */
  heuristics = 0;
  /** Audits that were answered; one that does not add up violates isolation. */
  audits = 0;
  /** Transactions decided with commit. */
  committed = 0;

  /** How many were sent, by type. */
  get messages(): ReadonlyMap<string, number> {
    return new Map([...this.#sent].map(([type, { count }]) => [type, count]));
  }

  sent(type: string): void {
    const sent = this.#sent.get(type);
    if (sent === undefined) this.#sent.set(type, { count: 1 });
    else sent.count += 1;
  }

  /** A row was asked for, and its holder is in doubt. */
  waits(node: NodeId, row: string, owner: string, nowUs: number): void {
    this.blocked.begin(node, owner, row, nowUs);
  }

  granted(node: NodeId, row: string, owner: string, nowUs: number): void {
    this.blocked.end(node, owner, row, nowUs);
    if (!owner.startsWith('reader ')) this.locked.begin(node, owner, null, nowUs);
  }

  /** A branch gave back all it had, and its places in queues. */
  released(node: NodeId, owner: string, nowUs: number): void {
    this.locked.end(node, owner, null, nowUs);
    this.blocked.end(node, owner, null, nowUs);
  }

  /** The manager's process is gone: with it went who waited, and the rows of branches that were not prepared. */
  crashed(node: NodeId, isPrepared: (owner: string) => boolean): void {
    this.blocked.forget(node, () => true);
    this.locked.forget(node, (owner) => !isPrepared(owner));
  }

  /** `forces`: forced writes of all logs. */
  measure(forces: number, nowUs: number): MetricValues<typeof METRICS> {
    const doubt = this.doubt.measure(nowUs);
    const locked = this.locked.measure(nowUs);
    const blocked = this.blocked.measure(nowUs);
    let messages = 0;
    for (const { count } of this.#sent.values()) messages += count;
    return {
      messages,
      'forced-writes': forces,
      'in-doubt-max': doubt.maxUs,
      'in-doubt-mean': doubt.meanUs,
      'lock-time-mean': locked.meanUs,
      'lock-time-max': locked.maxUs,
      'blocked-requests': blocked.count,
      'blocked-max': blocked.maxUs,
      'heuristic-ends': this.heuristics,
      audits: this.audits,
      committed: this.committed,
    };
  }
}
