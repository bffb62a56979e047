import { because, fact, type Fact } from '../../checker/index.ts';
import type { DelayBound } from '../../protocols/index.ts';
import type { Message, NodeChange, NodeId, Simulation } from '../../sim/index.ts';
import { formatDuration } from '../spec/units.ts';

/** The `kind` of a reason that names a bound which the run exceeded. */
export const BROKEN_ASSUMPTION = 'assumption broken';

/**
 * Finds the bounds on delay that a protocol assumes and a run exceeds.
 * @internal
 */
export class DelayMonitor {
  readonly #bounds: readonly DelayBound[];
  readonly #simulation: Simulation;
  readonly #serverCount: number;
  /** A message that is sent again counts from then, so a delay is never overestimated. */
  readonly #sentUs = new Map<Message, number>();
  readonly #pausedUs = new Map<NodeId, number>();
  /** The first delay that exceeded each bound. */
  readonly #broken = new Map<DelayBound, string>();

  constructor(bounds: readonly DelayBound[], simulation: Simulation, serverCount: number) {
    this.#bounds = bounds;
    this.#simulation = simulation;
    this.#serverCount = serverCount;
  }

  onSend(message: Message): void {
    if (this.#bounds.some(({ types }) => types?.includes(message.type)))
      this.#sentUs.set(message, this.#simulation.nowUs);
  }

  onDeliver(from: NodeId, to: NodeId, message: Message): void {
    const sentUs = this.#sentUs.get(message);
    if (sentUs === undefined) return;
    const simulation = this.#simulation;
    for (const bound of this.#bounds)
      if (bound.types?.includes(message.type) && this.#isFirstExcess(bound, sentUs))
        this.#broken.set(
          bound,
          `${message.type} took ${formatDuration(simulation.nowUs - sentUs)} from ${simulation.nameOf(from)} to ${simulation.nameOf(to)}`,
        );
  }

  onNodeChange(node: NodeId, change: NodeChange): void {
    if (node < this.#serverCount) return;
    if (change === 'pause') this.#pausedUs.set(node, this.#simulation.nowUs);
    if (change === 'resume') this.#checkPause(node);
    if (change === 'resume' || change === 'crash') this.#pausedUs.delete(node);
  }

  /** Returns one sentence for each bound that the run has exceeded so far. */
  listBroken(): Fact[] {
    for (const node of this.#pausedUs.keys()) this.#checkPause(node);
    return [...this.#broken].map(([{ statement, setting, maxUs }, excess]) =>
      because(
        BROKEN_ASSUMPTION,
        fact`Broken assumption: ${statement} Here ${excess}, and ${setting} is ${formatDuration(maxUs)}.`,
      ),
    );
  }

  listBrokenBounds(): DelayBound[] {
    for (const node of this.#pausedUs.keys()) this.#checkPause(node);
    return [...this.#broken.keys()];
  }

  #checkPause(client: NodeId): void {
    const simulation = this.#simulation;
    const sinceUs = this.#pausedUs.get(client) ?? simulation.nowUs;
    for (const bound of this.#bounds)
      if (bound.types === undefined && this.#isFirstExcess(bound, sinceUs))
        this.#broken.set(
          bound,
          `${simulation.nameOf(client)} was paused for ${formatDuration(simulation.nowUs - sinceUs)}`,
        );
  }

  #isFirstExcess(bound: DelayBound, sinceUs: number): boolean {
    return this.#simulation.nowUs - sinceUs > bound.maxUs && !this.#broken.has(bound);
  }
}
