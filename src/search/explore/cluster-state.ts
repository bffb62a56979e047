import { action, argOf, kindOf, timerAction, timerOf, type Action } from './action.ts';
import type { Bounds } from './bounds.ts';
import type { Fingerprints, Given } from './causality.ts';
import type { StepEffect } from './explored-cluster.ts';
import type { SentMessage } from './held-messages.ts';
import type { Seen } from './look.ts';
import { bagWordA, bagWordB, keyOf, mixA, mixB, mixLanes, mixWord, type Lanes } from './mix.ts';
import type { StateSpace } from './state-space.ts';

/** How much of each bound a path has used. */
type Used = Readonly<
  Record<Exclude<keyof Bounds, 'messages' | 'depth' | 'syncs' | 'symmetry'>, number>
>;

const NOTHING_USED: Used = {
  requests: 0,
  timeouts: 0,
  clientTimeouts: 0,
  crashes: 0,
  powerLosses: 0,
  drops: 0,
  duplicates: 0,
};

const USED_WORDS = Object.fromEntries(
  Object.keys(NOTHING_USED).map((name, at) => [name, at + 1]),
) as Used;

interface UnderWay {
  readonly fingerprints: Fingerprints;
  /** The message's zero-based position in the order of sending. */
  readonly sequence: number;
  readonly message: SentMessage;
}

const NOTHING: Lanes = { a: 0, b: 0 };

/**
 * The explorer's model of a cluster after a path: the bounds used, each node's inputs, the messages
 * in flight and the latest observation. A successor is built in two phases: `beginStep` applies the
 * step, and `finishStep` adds its effects.
 */
export class ClusterState {
  readonly steps: number;
  /** The node that received an input in the latest step, or -1. */
  actor = -1;
  /** The hash of that input. */
  #input: Lanes = NOTHING;
  /** The effects of the latest step, or null if it had none. */
  #effect: StepEffect | null = null;
  /** Null until the cluster has been observed in this state. */
  seen: Seen | null = null;
  readonly #space: StateSpace;
  #used: Used;
  #usedLanes: Lanes;
  /** The number of operations that each client has started. */
  #begun: readonly number[];
  readonly #given: Given[];
  /**
   * For each node, a hash of the contents of its inputs and of what it could read from the monitor
   * at each one. It stays constant if the protocol does not declare what servers read.
   */
  readonly #inputs: Lanes[];
  /**
   * A hash of the order of client invocations and responses. It is part of the state, because
   * consistency depends on that order.
   */
  #story: Lanes;
  /** Like `#clientOrder`, but also covers each client's inputs up to that point. */
  #history: Lanes;
  readonly #underWay: UnderWay[];
  #sent: number;

  /**
   * Copies `before` as the start of its successor, or creates the state of a cluster that has not
   * started.
   */
  private constructor(space: StateSpace, before: ClusterState | null) {
    this.#space = space;
    if (before === null) {
      this.steps = 0;
      this.#used = NOTHING_USED;
      this.#usedLanes = NOTHING;
      this.#begun = space.exploration.operations.map(() => 0);
      this.#given = space.causality.begin();
      this.#inputs = this.#given.map((_, node) => ({ a: node + 1, b: node + 1 }));
      this.#story = NOTHING;
      this.#history = NOTHING;
      this.#underWay = [];
      this.#sent = 0;
      return;
    }
    this.steps = before.steps + 1;
    this.#used = before.#used;
    this.#usedLanes = before.#usedLanes;
    this.#begun = before.#begun;
    this.#given = before.#given.slice();
    this.#inputs = before.#inputs.slice();
    this.#story = before.#story;
    this.#history = before.#history;
    this.#underWay = before.#underWay.slice();
    this.#sent = before.#sent;
  }

  /** Returns the state after the nodes have started. */
  static first(space: StateSpace, effect: StepEffect): ClusterState {
    return new ClusterState(space, null).finishStep(effect);
  }

  /**
   * Returns the successor, without the step's effects. `learned` is what servers can currently read
   * from the monitor.
   */
  begins(step: Action, learned: number): ClusterState {
    const next = new ClusterState(this.#space, this);
    next.#take(step, learned);
    return next;
  }

  /** Adds the messages and responses that the step produced. */
  finishStep(effect: StepEffect): this {
    const { sent, completedClients, isTimed } = effect;
    this.#effect = effect;
    const { actor } = this;
    if (isTimed && actor >= 0) this.#inputs[actor] = mixWord(this.#inputs[actor]!, this.steps);
    for (const message of sent) this.#send(message);
    for (const client of completedClients) this.#tell(client, client * 2 + 2);
    return this;
  }

  /**
   * Returns true if the latest step produced the same number of responses, and the same message
   * types for the same receivers.
   */
  hasEffect({ sent, completedClients }: StepEffect): boolean {
    const { sent: expected = [], completedClients: ended = [] } = this.#effect ?? {};
    return (
      completedClients.length === ended.length &&
      sent.length === expected.length &&
      sent.every(
        ({ to, message }, at) =>
          to === expected[at]!.to && message.type === expected[at]!.message.type,
      )
    );
  }

  #take(step: Action, learned: number): void {
    const arg = argOf(step);
    const kind = kindOf(step);
    switch (kind) {
      case 'deliver':
      case 'duplicate': {
        const index = this.#placeOf(arg);
        const message = this.#underWay[index]!;
        if (kind === 'deliver') this.#underWay.splice(index, 1);
        else this.#count('duplicates');
        const { to } = message.message;
        this.#takes(to, message.message, learned);
        this.#given[to] = this.#space.causality.receive(this.#given[to]!, message.fingerprints);
        return;
      }
      case 'drop':
        this.#count('drops');
        this.#underWay.splice(this.#placeOf(arg), 1);
        return;
      case 'request': {
        this.#count('requests');
        const index = this.#begun[arg]!;
        this.#begun = this.#begun.map((count, client) => (client === arg ? count + 1 : count));
        this.#tell(arg, arg * 2 + 1);
        this.#give(this.#space.servers + arg, 0x7000 + index, learned);
        return;
      }
      case 'timer': {
        const [node, timer] = timerOf(step);
        this.#count(this.#timeoutsOf(node));
        this.#give(node, 0x1000 + timer, learned);
        return;
      }
      case 'wake':
        this.#count(this.#timeoutsOf(arg));
        this.#give(arg, 0x2000, learned);
        return;
      case 'sync':
        this.#give(arg, 0x3000, learned);
        return;
      case 'restart':
        this.#give(arg, 0x4000, learned);
        return;
      case 'kill':
        this.#count('crashes');
        this.#give(arg, 0x5000, learned);
        return;
      case 'power-loss':
        this.#count('powerLosses');
        this.#give(arg, 0x6000, learned);
    }
  }

  #count(what: keyof Used): void {
    const used = { ...this.#used };
    used[what] += 1;
    this.#used = used;
    // Use a sum, so that the order in which the bounds were used does not matter.
    const { a, b } = this.#usedLanes;
    const word = USED_WORDS[what];
    this.#usedLanes = { a: (a + bagWordA(word)) | 0, b: (b + bagWordB(word)) | 0 };
  }

  /** Records an input that is not a message. */
  #give(node: number, word: number, learned: number): void {
    this.#takes(node, word, learned);
    this.#given[node] = this.#space.causality.input(this.#given[node]!, word);
  }

  /**
   * Records an input together with the monitor's data, which the node may read during the event.
   */
  #takes(node: number, input: SentMessage | number, learned: number): void {
    this.actor = node;
    const { learns, exploration } = this.#space;
    if (!learns) return;
    this.#input =
      typeof input === 'number' ? { a: input, b: input } : input.decisiveFor(exploration.decisive);
    this.#inputs[node] = mixWord(mixLanes(this.#inputs[node]!, this.#input), learned);
  }

  #send(message: SentMessage): void {
    const { from, to } = message;
    const sender = this.#given[from]!;
    const sent = sender.sent.slice();
    sent[to]! += 1;
    this.#given[from] = { fingerprints: sender.fingerprints, sent };
    const fingerprints = this.#space.causality.fingerprintsOf(sender, from, to, sent[to]!);
    this.#underWay.push({ fingerprints, sequence: this.#sent, message });
    this.#sent += 1;
  }

  #tell(client: number, word: number): void {
    this.#story = mixWord(this.#story, word);
    const inputs = this.#inputs[this.#space.servers + client]!;
    this.#history = mixLanes(mixWord(this.#history, word), inputs);
  }

  /** Returns the node's input hash under the identity permutation. */
  #givenTo(node: number): Lanes {
    const { fingerprints } = this.#given[node]!;
    return { a: fingerprints[0]!, b: fingerprints[1]! };
  }

  #placeOf(sequence: number): number {
    for (let place = 0; place < this.#underWay.length; place += 1)
      if (this.#underWay[place]!.sequence === sequence) return place;
    throw new RangeError(`message ${sequence} is not in flight`);
  }

  #isServer(node: number): boolean {
    return node < this.#space.servers;
  }

  /**
   * Self-driving nodes send their requests when a wait ends, so their timers do not count as client
   * timeouts.
   */
  #timeoutsOf(node: number): 'timeouts' | 'clientTimeouts' {
    const { asksItself = false } = this.#space.scenario.protocol;
    return asksItself || this.#isServer(node) ? 'timeouts' : 'clientTimeouts';
  }

  /** Returns a hash of everything that determines the node's state. */
  inputsOf(node: number): Lanes {
    return this.#inputs[node]!;
  }

  /**
   * Returns a hash of everything that determines the latest step's effects, given the observation
   * before the step.
   */
  causeIn({ nodes, monitor }: Seen): Lanes {
    const decisive = nodes[this.actor]!.told?.decisive ?? null;
    if (decisive !== null) return mixLanes(mixLanes(decisive, this.#input), monitor);
    const cause = mixLanes(this.#inputs[this.actor]!, monitor);
    return this.#isServer(this.actor) ? cause : mixLanes(cause, this.#history);
  }

  /** Returns a 53-bit hash of the state. */
  key(): number {
    const { isTold, causality, exploration } = this.#space;
    const rest = mixLanes(this.#story, this.#usedLanes);
    if (!isTold) return causality.key(this.#given, this.#underWay, rest);
    const { nodes, monitor } = this.seen!;
    let a = mixA(rest.a, monitor.a);
    let b = mixB(rest.b, monitor.b);
    for (let node = 0; node < nodes.length; node += 1) {
      const lanes = nodes[node]!.told?.state ?? this.#givenTo(node);
      a = mixA(a, lanes.a);
      b = mixB(b, lanes.b);
    }
    // A sum does not depend on order, so equal multisets have equal hashes.
    let bagA = 0;
    let bagB = 0;
    for (const { message } of this.#underWay) {
      const content = message.contentFor(exploration.hasher);
      bagA = (bagA + bagWordA(content.a)) | 0;
      bagB = (bagB + bagWordB(content.b)) | 0;
    }
    return keyOf({ a: mixA(a, bagA), b: mixB(b, bagB) });
  }

  /** True if more messages are in flight than the bound allows. */
  get crowded(): boolean {
    return this.#underWay.length > this.#space.exploration.bounds.messages;
  }

  /** Lists the steps that the bounds allow next, deliveries first. */
  enabled(): Action[] {
    const { bounds } = this.#space.exploration;
    const used = this.#used;
    const arriving = this.#arriving();
    const steps = arriving.map(({ sequence }) => action('deliver', sequence));
    if (used.requests < bounds.requests) this.#addRequests(steps);
    for (let node = 0; node < this.#space.nodes; node += 1) this.#addOfNode(node, steps);
    if (used.duplicates < bounds.duplicates)
      for (const { sequence } of arriving) steps.push(action('duplicate', sequence));
    if (used.drops < bounds.drops)
      for (const { sequence } of this.#distinct()) steps.push(action('drop', sequence));
    return steps;
  }

  /**
   * Lists the deliverable messages. A FIFO link delivers only its oldest one, and a message to a
   * crashed node stays in flight.
   */
  #arriving(): UnderWay[] {
    const { nodes } = this.seen!;
    const up = this.#distinct().filter(({ message }) => nodes[message.to]!.isUp);
    if (this.#space.scenario.network.fifo !== true) return up;
    return up.filter(({ message: { from, to } }, index) => {
      const before = up.slice(0, index);
      return !before.some(({ message }) => from === message.from && to === message.to);
    });
  }

  /** Removes duplicates, because identical messages lead to the same state. */
  #distinct(): UnderWay[] {
    return this.#underWay.filter(({ fingerprints }, index) => {
      for (let before = 0; before < index; before += 1) {
        const other = this.#underWay[before]!.fingerprints;
        if (other[0] === fingerprints[0] && other[1] === fingerprints[1]) return false;
      }
      return true;
    });
  }

  #addRequests(steps: Action[]): void {
    const { servers, exploration } = this.#space;
    const { operations } = exploration;
    for (let client = 0; client < operations.length; client += 1)
      if (
        this.seen!.nodes[servers + client]!.isIdle &&
        this.#begun[client]! < operations[client]!.length
      )
        steps.push(action('request', client));
  }

  #addOfNode(node: number, steps: Action[]): void {
    const { bounds } = this.#space.exploration;
    const used = this.#used;
    const { isUp, timers, waits, isSyncing } = this.seen!.nodes[node]!;
    const isServer = this.#isServer(node);
    if (!isUp) {
      if (isServer) steps.push(action('restart', node));
      return;
    }
    const timeouts = this.#timeoutsOf(node);
    if (used[timeouts] < bounds[timeouts]) {
      for (const timer of timers) steps.push(timerAction(node, timer));
      if (waits) steps.push(action('wake', node));
    }
    if (!isServer) return;
    if (bounds.syncs === 1 && isSyncing) steps.push(action('sync', node));
    if (used.crashes < bounds.crashes) steps.push(action('kill', node));
    if (used.powerLosses < bounds.powerLosses) steps.push(action('power-loss', node));
  }
}
