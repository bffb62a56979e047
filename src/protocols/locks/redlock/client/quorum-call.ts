import type { NodeEnv, NodeId, Task } from '../../../../sim/engine/env.ts';
import type { RedisRequest, Reply } from '../../../../redis/index.ts';
import type { Errand, RedisCaller } from './redis-caller.ts';

/** How the nodes answered so far. */
export interface Ballot {
  readonly yes: NodeId[];
  readonly no: NodeId[];
  readonly silent: NodeId[];
  /** By node: replies of those that answered in time. */
  readonly replies: (Reply | undefined)[];
}

/** What to ask of every node, and what to do with the answers. Nodes that are asked at once get the same message. */
export interface Question extends Errand {
  /** Default: all. */
  readonly nodes?: readonly NodeId[];
  readonly isYes: (reply: Reply) => boolean;
  /** In turn: whether the next node is asked when the outcome is known. Default: in any case. */
  readonly asksOn?: (ballot: Ballot) => boolean;
  readonly then: (ballot: Ballot) => void;
  /** An answer after its node's timeout, or after `then`. */
  readonly late?: (node: NodeId, yes: boolean) => void;
}

/** What all calls of one client have in common. */
export interface CallPorts {
  readonly env: NodeEnv;
  readonly caller: RedisCaller;
  readonly sequential: boolean;
  readonly nodeTimeoutUs: number;
  /** Whether the outcome is known, perhaps before all `asked` nodes have been heard. */
  readonly isSettled: (ballot: Ballot, asked: number) => boolean;
}

/** One node that was asked. */
interface Contact {
  readonly node: NodeId;
  /** It has answered, or was given up. */
  counted: boolean;
}

/** Asks nodes, at once or in turn, each given up after a timeout of its own, and says once how it ended. */
export class QuorumCall implements Errand {
  readonly #ports: CallPorts;
  readonly #nodes: readonly NodeId[];
  /** Not the question itself: questions have many shapes. */
  readonly request: Question['request'];
  readonly sending: Question['sending'];
  readonly #isYes: Question['isYes'];
  readonly #asksOn: Question['asksOn'];
  readonly #then: Question['then'];
  readonly #late: Question['late'];
  readonly #ballot: Ballot = { yes: [], no: [], silent: [], replies: [] };
  #contacted = 0;
  #over = false;

  constructor(ports: CallPorts, nodes: readonly NodeId[], question: Question) {
    this.#ports = ports;
    this.#nodes = nodes;
    this.request = question.request;
    this.sending = question.sending;
    this.#isYes = question.isYes;
    this.#asksOn = question.asksOn;
    this.#then = question.then;
    this.#late = question.late;
  }

  start(): void {
    if (this.#nodes.length === 0) {
      this.#settle();
      return;
    }
    const request = this.request();
    const count = this.#ports.sequential ? 1 : this.#nodes.length;
    while (this.#contacted < count) this.#contactNext(request);
  }

  #contactNext(request: RedisRequest): void {
    const { env, caller } = this.#ports;
    const contact: Contact = { node: this.#nodes[this.#contacted]!, counted: false };
    this.#contacted += 1;
    env.spawn(
      caller.ask(contact.node, request, this, (reply) => {
        this.#answered(contact, reply);
      }),
    );
    env.spawn(this.#giveUp(contact));
  }

  #answered(contact: Contact, reply: Reply): void {
    const { node, counted } = contact;
    const yes = this.#isYes(reply);
    const late = counted || this.#over;
    if (!counted) {
      contact.counted = true;
      this.#ballot.replies[node] = reply;
      (yes ? this.#ballot.yes : this.#ballot.no).push(node);
      this.#settle();
    }
    if (late) this.#late?.(node, yes);
  }

  *#giveUp(contact: Contact): Task {
    yield* this.#ports.env.sleep(this.#ports.nodeTimeoutUs);
    if (contact.counted) return;
    contact.counted = true;
    this.#ballot.silent.push(contact.node);
    this.#settle();
  }

  #settle(): void {
    const ballot = this.#ballot;
    if (!this.#over && this.#ports.isSettled(ballot, this.#nodes.length)) {
      this.#over = true;
      this.#then(ballot);
    }
    if (this.#contacted === this.#nodes.length) return;
    if (!this.#over || (this.#asksOn?.(ballot) ?? true)) this.#contactNext(this.request());
  }
}
