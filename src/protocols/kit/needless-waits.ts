import { fact, type Fact } from '../../checker/index.ts';
import type { Message, NodeId } from '../../sim/index.ts';
import type {
  InvariantDefinition,
  MessageObserver,
  MonitorContext,
  ObservedRun,
} from './protocol.ts';
import { ViolationReporter } from './violations.ts';

export const noNeedlessWait: InvariantDefinition = {
  name: 'no-needless-wait',
  statement: 'A node takes each step that an event allows at once, and does not wait for a timer.',
  source: 'Lampson 1983, Hints for Computer System Design: normal and worst cases',
};

/**
 * Checks the mechanisms that exist only for speed. A heartbeat, a retry or a timeout hides their
 * failure from every other check, so this one compares each event with its immediate effects.
 */
export abstract class NeedlessWaits<Sent extends Message> implements MessageObserver {
  readonly #reporter: ViolationReporter;
  #run: ObservedRun | null = null;
  /** The node that has received or sent a message in the current event, or -1. */
  #node: NodeId = -1;
  #isInterrupted = false;
  #findOmission: (() => Fact | null) | null = null;
  /** The first `#sentCount` elements belong to the current event. */
  readonly #receivers: NodeId[] = [];
  readonly #sent: Sent[] = [];
  #sentCount = 0;

  constructor({ report, nameOf }: Pick<MonitorContext, 'report' | 'nameOf'>) {
    this.#reporter = new ViolationReporter(report, nameOf);
  }

  /** Called before `to` handles a message. Returns a function that describes what it then omitted. */
  protected abstract expect(from: NodeId, to: NodeId, message: Sent): (() => Fact | null) | null;

  /** Describes a step that the node could take in its state after an event, but has not. */
  protected abstract findOpenStep(node: NodeId): Fact | null;

  observe(run: ObservedRun): MessageObserver[] {
    this.#run = run;
    return [this];
  }

  protected get isActive(): boolean {
    return this.#run?.checksFeatures() === true;
  }

  onDeliver(from: NodeId, to: NodeId, message: Message): void {
    if (!this.isActive) return;
    this.#node = to;
    this.#findOmission = this.expect(from, to, message as Sent);
  }

  onSend(from: NodeId, to: NodeId, message: Message): void {
    if (!this.isActive) return;
    this.#node = from;
    this.#receivers[this.#sentCount] = to;
    this.#sent[this.#sentCount++] = message as Sent;
  }

  /** Checks a node at the end of an event in which it may neither receive nor send. */
  acted(node: NodeId): void {
    if (this.isActive) this.#node = node;
  }

  /** A fault can stop a node in the middle of a handler. */
  interrupted(node: NodeId): void {
    if (node === this.#node) this.#isInterrupted = true;
  }

  endEvent(): void {
    const node = this.#node;
    if (node < 0) return;
    const omission = this.#isInterrupted
      ? null
      : (this.#findOmission?.() ?? this.findOpenStep(node));
    if (omission !== null) this.report(node, omission);
    this.#node = -1;
    this.#isInterrupted = false;
    this.#findOmission = null;
    this.#sentCount = 0;
  }

  protected report(node: NodeId, omission: Fact): void {
    this.#reporter.violated(noNeedlessWait.name, [node], omission, [
      fact`A timeout or a retry may hide this, but operations take longer than they need to.`,
    ]);
  }

  /** Returns the first message to `to` in the current event that passes the test. */
  protected findSent(to: NodeId, test: (message: Sent) => boolean): Sent | undefined {
    for (let i = 0; i < this.#sentCount; i += 1)
      if (this.#receivers[i] === to && test(this.#sent[i]!)) return this.#sent[i];
    return undefined;
  }

  protected name(node: NodeId): string {
    return this.#reporter.name(node);
  }
}
