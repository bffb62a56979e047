// Repeats a failed run without one of its parts.

import {
  type PropertyResult,
  type RunResult,
  type Scenario,
  type World,
} from '../../scenario/index.ts';
import { createRuns, finishRun, type SearchRuns } from '../../search/index.ts';
import { NO_NUMBERS, reverseRoute, Segment, type Message } from '../../sim/index.ts';
import { TCP, type Transfer } from './transfers.ts';

export type Omission =
  | { readonly kind: 'faults'; readonly ids: readonly string[] }
  | { readonly kind: 'operation'; readonly client: number; readonly token: number }
  /** `withLater` also omits the rest of its channel until the faults end, and so every retry. */
  | { readonly kind: 'message'; readonly transfer: Transfer; readonly withLater: boolean }
  /** No power loss of this node loses data. */
  | { readonly kind: 'loss'; readonly node: number };

/**
 * `varies`: the property is violated in another way. `changes`: it is not violated, but another one
 * is, or is undecided.
 */
export type RerunEffect = 'same' | 'varies' | 'changes' | 'passes';

export interface Rerun {
  readonly effect: RerunEffect;
  readonly omittedMessages: number;
}

/** The limit counts events, not time, so that every machine prints the same steps. */
const MAX_EVENTS = 100_000;
/** Starting a node costs about as much as this many events. */
const EVENTS_PER_START = 130;
/** Enough for a timeout and a retry, or for an election. */
const EXTRA_US = 1_000_000;

export class Reruns {
  readonly #original: RunResult;
  readonly #violation: PropertyResult;
  readonly #scenario: Scenario;
  readonly #runs: SearchRuns;
  /** Whether a rerun without an omission has the violation. Undefined until that is needed. */
  #isRepeatable: boolean | undefined;
  #eventsLeft = MAX_EVENTS;

  constructor(original: RunResult, violation: PropertyResult) {
    this.#original = original;
    this.#violation = violation;
    const { scenario, world } = original;
    // A rerun that meets the violation again has nothing more to show.
    const mayStop =
      scenario.runsToEnd === undefined && world.violations[0]?.invariant === violation.name;
    // A shrunk run ends right at its failure, so whatever delays that would seem to be required.
    const isCutClose = original.virtualUs <= world.healUs && scenario.workload === null;
    this.#scenario = {
      ...scenario,
      ...(mayStop && { runsToEnd: false }),
      ...(isCutClose && { durationUs: scenario.durationUs + EXTRA_US }),
    };
    this.#runs = createRuns(scenario.subject);
  }

  /** Returns undefined once the limit is reached, or if reruns cannot repeat the failure. */
  test(omission: Omission): Rerun | undefined {
    const runs = this.#isRepeatable === undefined ? 2 : 1;
    if (this.#eventsLeft < runs * this.#original.events) return undefined;
    this.#isRepeatable ??= this.#classify(this.#run({ kind: 'faults', ids: [] }).result) === 'same';
    if (!this.#isRepeatable) return undefined;
    const { result, omitted } = this.#run(omission);
    return { effect: this.#classify(result), omittedMessages: omitted.count };
  }

  #classify(rerun: RunResult | null): RerunEffect {
    const { name, sentence } = this.#violation;
    const now = rerun?.properties.find((one) => one.name === name && one.verdict === 'violated');
    if (now !== undefined)
      return [now, ...(now.further ?? [])].some((one) => one.sentence === sentence)
        ? 'same'
        : 'varies';
    // Without its only write, a run has nothing to check.
    const isPass = rerun?.properties.every(
      ({ verdict }) => verdict === 'holds' || verdict === 'vacuous',
    );
    return isPass === true ? 'passes' : 'changes';
  }

  #run(omission: Omission): { readonly result: RunResult | null; readonly omitted: Counter } {
    const { seed, schedule } = this.#original;
    const omitted = { count: 0 };
    const ids = omission.kind === 'faults' ? omission.ids : [];
    const options = {
      seed,
      schedule: schedule.filter(({ id }) => !ids.includes(id)),
      judgeBug: false,
      verdictsOnly: true,
      prepare: (world: World): void => {
        omitted.count = 0;
        applyOmission(world, omission, omitted);
      },
    };
    let result: RunResult | null = null;
    try {
      result = finishRun(this.#runs.run(this.#scenario, options, () => false));
    } catch {
      // A changed run can reach another bug, such as an endless event. That proves nothing.
    }
    const { events, world } = result ?? this.#original;
    const starts = world.simulation.hosts.reduce((sum, { boots }) => sum + boots, 0);
    this.#eventsLeft -= events + EVENTS_PER_START * starts;
    return { result, omitted };
  }
}

interface Counter {
  count: number;
}

function applyOmission(world: World, omission: Omission, omitted: Counter): void {
  const { simulation, disks, drivers } = world;
  if (omission.kind === 'message') omitMessages(world, omission, omitted);
  else if (omission.kind === 'operation')
    drivers.find(({ host }) => host.id === omission.client)!.omittedTokens = [omission.token];
  else if (omission.kind === 'loss') {
    const powerLoss = disks.powerLoss.bind(disks);
    disks.powerLoss = (node, reason) => {
      if (node !== omission.node) return powerLoss(node, reason);
      simulation.hosts[node]!.crash('power-loss', reason);
      return 0;
    };
  }
}

/**
 * A message is dropped on arrival, so that the others keep their latencies. TCP would send it again,
 * so there its connection is reset instead.
 */
function omitMessages(
  world: World,
  { transfer, withLater }: Extract<Omission, { kind: 'message' }>,
  omitted: Counter,
): void {
  const { simulation, network } = world;
  const { channel, ordinal } = transfer;
  const messages = new Set<Message>();
  /** The first omitted offset of each connection. */
  const offsets = new Map<number, number>();
  let sent = 0;
  const isNextOmitted = (): boolean => {
    const isLater = sent > ordinal && withLater && simulation.elapsedUs < world.healUs;
    const isOmitted = sent++ === ordinal || isLater;
    // The TCP stack intercepts deliveries too, from when the first process starts.
    if (isOmitted && omitted.count++ === 0) interceptDeliveries();
    return isOmitted;
  };
  const isOnLink = (from: number, to: number): boolean =>
    from === channel.from && to === channel.to;
  const inner = simulation.observer;
  simulation.observer = {
    ...inner,
    onSend: (from, to, message) => {
      inner?.onSend?.(from, to, message);
      if (!isOnLink(from, to) || message.type !== channel.type) return;
      if (isNextOmitted()) messages.add(message);
      else messages.delete(message);
    },
    onSocketAct: (node, { kind, peer, connection, offset }) => {
      if (kind !== 'write' || channel.type !== TCP || !isOnLink(node, peer)) return;
      if (isNextOmitted() && !offsets.has(connection)) offsets.set(connection, offset);
    },
  };
  function interceptDeliveries(): void {
    const deliver = simulation.deliver.bind(simulation);
    simulation.deliver = (to, from, call, digest, message) => {
      if (!isOnLink(from, to)) return deliver(to, from, call, digest, message);
      const isCut =
        message instanceof Segment &&
        message.sequence + message.length > (offsets.get(message.connection) ?? Infinity);
      if (!isCut) return !messages.has(message) && deliver(to, from, call, digest, message);
      const isUp = deliver(to, from, call, digest, new Segment('tcp-rst', message, NO_NUMBERS));
      if (isUp)
        network.send(to, from, new Segment('tcp-rst', reverseRoute(message), NO_NUMBERS), 0);
      return isUp;
    };
  }
}
