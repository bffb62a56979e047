import type { NodeId } from '../../sim/engine/env.ts';
import type { Figure, FigureSeries } from '../kit/protocol.ts';

type Point = [timeUs: number, value: number];

interface NodeSeries {
  readonly points: Point[];
  /** The value after the last step: the latest value of a gauge, and always 0 for a sum. */
  level: number;
}

/**
 * Measures nodes in fixed time steps: `sum` counts the events of each step, `most` keeps the
 * highest value of a gauge.
 */
export class TimeSeries {
  readonly #name: string;
  readonly #unit: Figure['unit'];
  readonly #stepUs: number;
  readonly #aggregation: 'sum' | 'most';
  readonly #nodes = new Map<NodeId, NodeSeries>();

  constructor(name: string, unit: Figure['unit'], stepUs: number, aggregation: 'sum' | 'most') {
    this.#name = name;
    this.#unit = unit;
    this.#stepUs = stepUs;
    this.#aggregation = aggregation;
  }

  /** A gauge must report every change, including decreases. */
  add(node: NodeId, nowUs: number, value: number): void {
    let nodeSeries = this.#nodes.get(node);
    if (nodeSeries === undefined) this.#nodes.set(node, (nodeSeries = { points: [], level: 0 }));
    const atUs = nowUs - (nowUs % this.#stepUs);
    let step = nodeSeries.points.at(-1);
    if (step?.[0] !== atUs) {
      if (step !== undefined && step[0] + this.#stepUs < atUs)
        nodeSeries.points.push(this.#close(nodeSeries));
      nodeSeries.points.push((step = [atUs, nowUs > atUs ? nodeSeries.level : 0]));
    }
    if (this.#aggregation === 'sum') step[1] += value;
    else {
      step[1] = Math.max(step[1], value);
      nodeSeries.level = value;
    }
  }

  /** Sets a node's gauge to 0, if it has one. */
  reset(node: NodeId, nowUs: number): void {
    if (this.#nodes.has(node)) this.add(node, nowUs, 0);
  }

  /** The highest value of any node and step. */
  get peak(): number {
    let peak = 0;
    for (const { points } of this.#nodes.values())
      for (const [, value] of points) peak = Math.max(peak, value);
    return peak;
  }

  series(): FigureSeries {
    const nodes = [...this.#nodes].map(([node, nodeSeries]) => ({
      node,
      points: [...nodeSeries.points, this.#close(nodeSeries)],
    }));
    return { name: this.#name, unit: this.#unit, nodes };
  }

  /**
   * Returns the point that ends the last step. Without it, a chart would repeat that step's value.
   */
  #close({ points, level }: NodeSeries): Point {
    return [points.at(-1)![0] + this.#stepUs, level];
  }
}
