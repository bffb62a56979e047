import type { Message, NodeId } from '../../../sim/index.ts';
import type { MessageObserver, MonitorContext } from '../../kit/protocol.ts';
import { formatMs } from '../../kit/exemption.ts';

/** One message on one link, in true time. */
export interface Transit {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  readonly sentUs: number;
  /** When its first copy was delivered, or Infinity. */
  arrivedUs: number;
}

/**
 * Keeps the messages that were lost or late, also because their receiver was down or paused. Unlike
 * silence, these cannot be the work of a node that fails to send or to respond.
 */
export class MessageLog implements MessageObserver {
  readonly #nowUs: () => number;
  readonly #nameOf: (id: NodeId) => string;
  readonly #maxDelayUs: number;
  /** By sender and receiver, oldest first. */
  readonly #links: ((Transit[] | undefined)[] | undefined)[] = [];

  constructor({ nowUs, nameOf }: MonitorContext, maxDelayUs: number) {
    this.#nowUs = nowUs;
    this.#nameOf = nameOf;
    this.#maxDelayUs = maxDelayUs;
  }

  onSend(from: NodeId, to: NodeId, message: Message): void {
    ((this.#links[from] ??= [])[to] ??= []).push({
      from,
      to,
      message,
      sentUs: this.#nowUs(),
      arrivedUs: Infinity,
    });
  }

  onDeliver(from: NodeId, to: NodeId, message: Message): void {
    const link = this.#links[from]?.[to] ?? [];
    const index = link.findLastIndex((transit) => transit.message === message);
    if (index < 0) return;
    const transit = link[index]!;
    transit.arrivedUs = Math.min(transit.arrivedUs, this.#nowUs());
    if (this.getDelayUs(transit) > this.#maxDelayUs) return;
    if (index === link.length - 1) link.pop();
    else link.splice(index, 1);
  }

  /** Lists the lost and late messages that were sent or delivered since `sinceUs`. */
  listSince(sinceUs: number): Transit[] {
    return this.#links.flatMap((links = []) =>
      links.flatMap((link = []) =>
        link.filter(
          (transit) =>
            (transit.arrivedUs === Infinity ? transit.sentUs : transit.arrivedUs) >= sinceUs &&
            this.getDelayUs(transit) > this.#maxDelayUs,
        ),
      ),
    );
  }

  getDelayUs({ sentUs, arrivedUs }: Transit): number {
    return Math.min(arrivedUs, this.#nowUs()) - sentUs;
  }

  describe({ from, to, message, sentUs, arrivedUs }: Transit): string {
    const fate = arrivedUs === Infinity ? 'did not arrive' : `took ${formatMs(arrivedUs - sentUs)}`;
    return `the ${message.type} that ${this.#nameOf(from)} sent to ${this.#nameOf(to)} at ${formatMs(sentUs)} ${fate}`;
  }
}
