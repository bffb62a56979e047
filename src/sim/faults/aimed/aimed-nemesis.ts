// Overview: Random faults that follow what a protocol does. Most bugs need a fault within a few
// message delays of one step, which a random time rarely hits. `aimed-nemesis.ts` watches the marks,
// messages and disk writes of a run, and chooses where to strike. `strikes.ts` draws the faults.
// Each is an ordinary triggered fault, so the resulting schedule replays and shrinks like any other.

import { getOrCreate } from '../../../util/index.ts';
import type { Message, NodeId } from '../../engine/env.ts';
import type { DiskChange } from '../../engine/ports.ts';
import type { Trigger } from '../fault.ts';
import type { FaultWorld } from '../fault-world.ts';
import type { TriggerListener } from '../trigger-hub.ts';
import {
  CRASH_LOOP,
  drawStrike,
  drawTactic,
  RELAY,
  SIEGE,
  type AimOptions,
  type FaultInjector,
  type Tactic,
} from './strikes.ts';

type StepTrigger = Extract<Trigger, { readonly kind: 'mark' | 'message' | 'disk' }>;

/** The subject of one trigger: a mark, one end of a message type, or one change of a file. */
interface Source {
  readonly trigger: StepTrigger;
  /** The occurrences so far, as the trigger counts them. */
  count: number;
  /** By the flags of the mark or message. */
  readonly steps: Map<string, Step>;
}

/** One kind of step, such as "a granted vote is sent". */
interface Step {
  /** Fires at the next occurrence after it starts to wait. */
  readonly next: Trigger;
  count: number;
  /** The node that last took the step. */
  node: NodeId;
  /** The other end of its message. */
  peer: NodeId | null;
}

/** A series of strikes at one step. A rest follows, in which the consequences can show. */
interface Attack {
  readonly step: Step;
  readonly tactic: Tactic;
  strikesLeft: number;
}

/** The share of attacks that aim at a mark, a step that the protocol singles out as important. */
const MARK_PPM = 300_000;
/** The share of attacks that cut off the nodes which emit a mark, one after the other. */
const RELAY_PPM = 500_000;
/** The chance of a strike at a step that is new to the run, because it may never recur. */
const NEW_STEP_PPM = 20_000;
const STRIKES_PER_ATTACK = [2, 3, 5, 8];
/** Steps that occur more often than this count as equally frequent. */
const MAX_RANKED_COUNT = 20;
/** The number of fsyncs of each combination of writes that are always struck. */
const SURE_SPLITS = 2;
const MAX_FAULTS = 200;

/** @internal */
export class AimedNemesis implements TriggerListener {
  readonly #world: FaultWorld;
  readonly #options: AimOptions;
  readonly #injector: FaultInjector;
  /** In the order of their first occurrence. */
  readonly #steps: Step[] = [];
  // Separate maps spare each event the cost of building and hashing a combined key.
  readonly #marks = new Map<string, Source>();
  readonly #sends = new Map<string, Source>();
  readonly #deliveries = new Map<string, Source>();
  readonly #diskChanges = new Map<DiskChange, Map<string, Source>>();
  /** The steps that the segments of a log share, by the change and the file name without numbers. */
  readonly #diskSteps = new Map<string, Source['steps']>();
  /** For each node, its steps that wrote since its last fsync. */
  readonly #unsynced: Step[][] = [];
  /** The number of fsyncs of each combination of such steps. */
  readonly #syncCounts = new Map<string, number>();
  #attack: Attack | null = null;
  #nextAttackUs: number;
  #nextStrikeUs = 0;
  #faults = 0;

  constructor(world: FaultWorld, options: AimOptions, injector: FaultInjector) {
    this.#world = world;
    this.#options = options;
    this.#injector = injector;
    // The run is only watched at first, to learn which steps are rare.
    const spanMs = Math.floor((options.untilUs - options.fromUs) / 1_000);
    this.#nextAttackUs = options.fromUs + 1_000 * options.stream.between(spanMs >> 4, spanMs >> 3);
  }

  onMark(node: NodeId, mark: string, detail: object): void {
    const source =
      this.#marks.get(mark) ??
      addSource(this.#marks, mark, { kind: 'mark', mark, node: null, where: {}, nth: 1 });
    this.#observe(source, listFlags(detail), node, null);
  }

  onMessage(on: 'sent' | 'delivered', from: NodeId, to: NodeId, message: Message): void {
    const { type } = message;
    const isSent = on === 'sent';
    const sources = isSent ? this.#sends : this.#deliveries;
    const source =
      sources.get(type) ??
      addSource(sources, type, { kind: 'message', type, from: null, to: null, on, nth: 1 });
    this.#observe(source, listFlags(message), isSent ? from : to, isSent ? to : from);
  }

  onDiskChange(node: NodeId, change: DiskChange, file: string): void {
    const source = this.#diskChanges.get(change)?.get(file) ?? this.#addDiskSource(change, file);
    const step = this.#observe(source, '', node, null);
    const unsynced = (this.#unsynced[node] ??= []);
    if (change === 'sync') {
      if (unsynced.length > 1) this.#splitWrites(unsynced, source, node);
      this.#unsynced[node] = [];
    } else if (!unsynced.includes(step)) unsynced.push(step);
  }

  #addDiskSource(change: DiskChange, file: string): Source {
    const kind = `${change} ${file.replace(/[\da-f-]{8,}|\d+/g, '')}`;
    return addSource(
      getOrCreate(this.#diskChanges, change, () => new Map<string, Source>()),
      file,
      { kind: 'disk', change, file: file || null, node: null, nth: 1 },
      getOrCreate(this.#diskSteps, kind, () => new Map<string, Step>()),
    );
  }

  /** One fsync for several kinds of write is not atomic. Rare combinations are struck most. */
  #splitWrites(writes: readonly Step[], sync: Source, node: NodeId): void {
    const { bag, stream } = this.#options;
    if (!bag.includes('crash-loop')) return;
    const combination = writes.map((step) => this.#steps.indexOf(step)).join();
    const count = (this.#syncCounts.get(combination) ?? 0) + 1;
    this.#syncCounts.set(combination, count);
    if (this.#mayStrike() && stream.below(count * count) < SURE_SPLITS * SURE_SPLITS)
      this.#strike(CRASH_LOOP, sync, [node], null);
  }

  #mayStrike(): boolean {
    const { fromUs, untilUs } = this.#options;
    const nowUs = this.#world.simulation.elapsedUs;
    return nowUs >= fromUs && nowUs < untilUs && this.#faults < MAX_FAULTS;
  }

  #observe(source: Source, flags: string, node: NodeId, peer: NodeId | null): Step {
    let step = source.steps.get(flags);
    if (step === undefined) {
      step = { next: source.trigger, count: 0, node, peer };
      source.steps.set(flags, step);
      this.#steps.push(step);
    }
    source.count += 1;
    step.count += 1;
    step.node = node;
    step.peer = peer;
    if (!this.#mayStrike()) return step;
    const nowUs = this.#world.simulation.elapsedUs;
    if (nowUs >= this.#nextAttackUs) this.#beginAttack(source, nowUs);
    else if (step === this.#attack?.step) this.#continueAttack(this.#attack, source, nowUs);
    else if (step.count === 1 && this.#options.stream.chance(NEW_STEP_PPM))
      this.#strike(drawTactic(this.#options), source, listNodes(step), null);
    return step;
  }

  #beginAttack(source: Source, nowUs: number): void {
    const { stream, profile, bag, healsAll } = this.#options;
    const isRelay = bag.includes('isolate-one') && stream.chance(RELAY_PPM);
    const step = this.#pickStep(isRelay || stream.chance(MARK_PPM));
    const tactic = isRelay
      ? stream.pick([RELAY, healsAll ? RELAY : SIEGE])
      : drawTactic(this.#options);
    this.#attack = { step, tactic, strikesLeft: stream.pick(STRIKES_PER_ATTACK) };
    this.#nextAttackUs = nowUs + profile.forMaxUs + profile.gapMaxUs;
    // A rare step, such as an election, tends to recur when the node that last took it fails.
    if (step.count * profile.gapMinUs < nowUs) this.#strike(tactic, source, listNodes(step), null);
  }

  #continueAttack(attack: Attack, source: Source, nowUs: number): void {
    if (nowUs < this.#nextStrikeUs) return;
    const { stream, profile } = this.#options;
    attack.strikesLeft -= 1;
    if (attack.strikesLeft === 0) this.#attack = null;
    const endUs = this.#strike(attack.tactic, source, listNodes(attack.step), attack.step.next);
    this.#nextStrikeUs = nowUs + stream.between(0, profile.gapMinUs);
    this.#nextAttackUs = endUs + stream.between(profile.gapMinUs, profile.gapMaxUs);
  }

  /** Prefers rare steps, and late ones, because an attack on an early step prevents those. */
  #pickStep(prefersMarks: boolean): Step {
    const { stream } = this.#options;
    const marks = this.#steps.filter(({ next }) => next.kind === 'mark');
    const steps = marks.length > 0 && prefersMarks ? marks : this.#steps;
    const weights = steps.map(
      ({ count }, index) => (index + 1) * Math.ceil(MAX_RANKED_COUNT / count),
    );
    let left = stream.below(weights.reduce((sum, weight) => sum + weight, 0));
    return steps[weights.findIndex((weight) => (left -= weight) < 0)]!;
  }

  /** Returns the time at which the last of its faults ends, apart from those that last. */
  #strike(tactic: Tactic, source: Source, nodes: readonly NodeId[], next: Trigger | null): number {
    const nowUs = this.#world.simulation.elapsedUs;
    const when = { ...source.trigger, nth: source.count };
    let endUs = nowUs;
    for (const { delayUs, end, action } of drawStrike(
      tactic,
      nodes,
      next,
      this.#world,
      this.#options,
    )) {
      if (nowUs + delayUs >= this.#options.untilUs) break;
      this.#faults += 1;
      const id = `aimed${this.#faults}`;
      this.#injector.start(
        this.#options.adapt({ id, start: { when, delayUs }, end, action }),
        delayUs,
      );
      endUs = Math.max(
        endUs,
        nowUs +
          delayUs +
          (end !== null && 'forUs' in end ? end.forUs : this.#options.profile.forMaxUs / 2),
      );
    }
    return endUs;
  }
}

function addSource(
  sources: Map<string, Source>,
  name: string,
  trigger: StepTrigger,
  steps: Source['steps'] = new Map(),
): Source {
  const source = { trigger, count: 0, steps };
  sources.set(name, source);
  return source;
}

function listNodes({ node, peer }: Step): readonly NodeId[] {
  return peer === null ? [node] : [node, peer];
}

/** A rejection is often far rarer than an acceptance of the same type, so flags tell steps apart. */
function listFlags(fields: object): string {
  let flags = '';
  for (const name of Object.keys(fields))
    if (fields[name as never] === true) flags = flags === '' ? name : `${flags} ${name}`;
  return flags;
}
