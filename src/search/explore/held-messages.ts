import type { Message, NodeId } from '../../sim/engine/env.ts';
import { DELIVER } from '../../sim/engine/event-kind.ts';
import type { Transport } from '../../sim/engine/ports.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import type { Lanes } from './mix.ts';
import type { StateHasher } from './state-hasher.ts';

/** A message that was sent. Nothing of it changes. */
export class SentMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly call: number;
  readonly message: Message;
  /** Null: nobody has asked for it yet. */
  #content: Lanes | null = null;
  #decisive: Lanes | null = null;

  constructor(from: NodeId, to: NodeId, call: number, message: Message) {
    this.from = from;
    this.to = to;
    this.call = call;
    this.message = message;
  }

  /** The hash of what it says, from whom and to whom. */
  contentFor(hasher: StateHasher): Lanes {
    return (this.#content ??= this.#hash(hasher));
  }

  /** The same, with all that may decide what its receiver does. */
  decisiveFor(hasher: StateHasher): Lanes {
    return (this.#decisive ??= this.#hash(hasher));
  }

  #hash(hasher: StateHasher): Lanes {
    return hasher.of([this.from, this.to, this.call, this.message]);
  }
}

/** A network that delivers nothing by itself: every message waits until it is told to arrive. */
export class HeldMessages implements Transport {
  /** All of the story, in the order of sending. */
  readonly sent: SentMessage[] = [];
  /** Those of the latest step. */
  latest: SentMessage[];
  readonly #simulation: Simulation;

  constructor(simulation: Simulation, latest: SentMessage[]) {
    this.#simulation = simulation;
    this.latest = latest;
    simulation.transport = this;
    simulation.on(DELIVER, (slot) => {
      const { queue } = simulation;
      simulation.deliver(
        queue.node[slot]!,
        queue.peer[slot]!,
        queue.a[slot]!,
        queue.digest[slot]!,
        queue.payload[slot] as Message,
      );
    });
  }

  send(from: NodeId, to: NodeId, message: Message, call: number): void {
    this.#simulation.observer?.onSend?.(from, to, message);
    const sent = new SentMessage(from, to, call, message);
    this.sent.push(sent);
    this.latest.push(sent);
  }

  /** Lets the how-many-th message arrive now, from 0. */
  deliver(sequence: number): void {
    const simulation = this.#simulation;
    const { from, to, call, message } = this.sent[sequence]!;
    const digest = simulation.digester.of(message);
    simulation.schedule(simulation.nowUs, DELIVER, to, from, call, digest, message);
  }
}
