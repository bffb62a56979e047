import { SERIES } from '../../../protocols/index.ts';
import { Kind } from '../../../sim/index.ts';
import { addToGroup, countLeading, getOrCreate } from '../../../util/index.ts';
import type { OperationData } from '../../../report/html/report-data.ts';
import { binHitRate, SECOND_US } from '../../../report/load/load-series.ts';
import type { RunModel } from '../../model/run-model.ts';

const REQUEST_TYPES = ['Read', 'Write', 'Get', 'Set', 'Replicate'];
/** Rates are averaged over this fraction of the run. */
const WINDOW_FRACTION = 0.05;

/** Measures the requests of a run in the window that ends at a given time. */
export class Traffic {
  readonly model: RunModel;
  readonly windowUs: number;
  /** The times at which requests were sent, by receiver and sender. */
  readonly #sentUs = new Map<number, Map<number, number[]>>();
  readonly #ended: readonly OperationData[];

  constructor(model: RunModel) {
    const { head, rows } = model.data;
    const bins = head.load?.bins;
    this.model = model;
    this.windowUs = (bins === undefined ? model.endUs : bins.count * bins.stepUs) * WINDOW_FRACTION;
    this.#ended = head.operations
      .filter(({ completeUs }) => completeUs !== null)
      .sort((a, b) => a.completeUs! - b.completeUs!);
    for (let row = 0; row < model.count; row += 1) {
      if (rows.kind[row] !== Kind.SEND || !REQUEST_TYPES.includes(model.messageType(row))) continue;
      const senders = getOrCreate(this.#sentUs, rows.peer[row]!, () => new Map<number, number[]>());
      addToGroup(senders, rows.node[row]!, model.timeUs(row));
    }
  }

  /** Returns the requests per second to some nodes, from all nodes unless `senders` is given. */
  getRate(receivers: readonly number[], timeUs: number, senders?: readonly number[]): number {
    const counts = receivers
      .flatMap((node) => [...(this.#sentUs.get(node) ?? [])])
      .filter(([sender]) => senders?.includes(sender) ?? true)
      .map(([, timesUs]) => this.#select(timesUs, (sentUs) => sentUs, timeUs).length);
    return this.#toRate(counts.reduce((sum, count) => sum + count, 0));
  }

  getOfferedRate(timeUs: number): number {
    return this.#toRate(
      this.#select(this.model.data.head.operations, ({ invokeUs }) => invokeUs!, timeUs).length,
    );
  }

  listEnded(timeUs: number): OperationData[] {
    return this.#select(this.#ended, ({ completeUs }) => completeUs!, timeUs);
  }

  /** Returns the hit rate of the lookups by some services, or by all. */
  getHitPercent(timeUs: number, services?: readonly number[]): number | null {
    const series = (this.model.data.head.series ?? [])
      .filter(({ name }) => name === SERIES.cacheHits || name === SERIES.cacheMisses)
      .map((all) => ({
        ...all,
        nodes: all.nodes.filter(({ node }) => services?.includes(node) ?? true),
      }));
    const [percent = null] = binHitRate(series, {
      fromUs: timeUs - this.windowUs,
      stepUs: this.windowUs,
      count: 1,
    });
    return percent === null ? null : Math.round(percent);
  }

  #select<Item>(
    sorted: readonly Item[],
    getTimeUs: (item: Item) => number,
    timeUs: number,
  ): Item[] {
    const [from, to] = [timeUs - this.windowUs, timeUs].map((edgeUs) =>
      countLeading(sorted, (item) => getTimeUs(item) < edgeUs),
    );
    return sorted.slice(from, to);
  }

  #toRate(count: number): number {
    return Math.round((count * SECOND_US) / this.windowUs);
  }
}

/** Rounds down, so that 100 means all. */
export function getSuccessPercent(operations: readonly OperationData[]): number {
  const succeeded = operations.filter(({ status }) => status === 'ok');
  return Math.floor((100 * succeeded.length) / Math.max(1, operations.length));
}

/** Returns the value of a step function, which starts at 0. */
export function readPoints(
  points: readonly (readonly [number, number])[] | undefined,
  timeUs: number,
): number {
  return points?.[countLeading(points, ([atUs]) => atUs <= timeUs) - 1]?.[1] ?? 0;
}
