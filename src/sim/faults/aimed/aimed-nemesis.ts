// Overview: Random faults that follow what a protocol does. Most bugs need a fault within a few
// message delays of one step, which a random time rarely hits. `aimed-nemesis.ts` watches the marks,
// messages and disk writes of a run, and chooses where to strike. `strikes.ts` draws the faults.
// Each is an ordinary triggered fault, so the resulting schedule replays and shrinks like any other.

import type { Message, NodeId } from '../../engine/env.ts';
import type { DiskChange } from '../../engine/ports.ts';
import type { Fault, Trigger } from '../fault.ts';
import type { FaultWorld } from '../fault-world.ts';
import type { TriggerListener } from '../trigger-hub.ts';
import {
  CRASH_LOOP,
  drawStrike,
  drawTactic,
  RELAY,
  SIEGE,
  type AimOptions,
  type Tactic,
} from './strikes.ts';

type StepTrigger = Extract<Trigger, { readonly kind: 'mark' | 'message' | 'disk' }>;

/** One kind of step, such as "a granted vote is sent". */
interface Step {
  /** Fires at the next occurrence after it starts to wait. */
  readonly next: Trigger;
  count: number;
  /** The node that last took the step, and the other end of its message. */
  nodes: readonly NodeId[];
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
  readonly #inject: (fault: Fault, delayUs: number) => void;
  /** In the order of their first occurrence. */
  readonly #steps = new Map<string, Step>();
  /** The occurrences so far, as a trigger counts them. */
  readonly #occurrences = new Map<string, number>();
  /** For each node, the kinds of its writes since its last fsync. */
  readonly #unsynced: Set<string>[] = [];
  #attack: Attack | null = null;
  #nextAttackUs: number;
  #nextStrikeUs = 0;
  #faults = 0;

  /** @param inject Receives each fault at the moment at which its trigger fires. */
  constructor(
    world: FaultWorld,
    options: AimOptions,
    inject: (fault: Fault, delayUs: number) => void,
  ) {
    this.#world = world;
    this.#options = options;
    this.#inject = inject;
    // The run is only watched at first, to learn which steps are rare.
    const spanMs = Math.floor((options.untilUs - options.fromUs) / 1_000);
    this.#nextAttackUs = options.fromUs + 1_000 * options.stream.between(spanMs >> 4, spanMs >> 3);
  }

  onMark(node: NodeId, mark: string, detail: object): void {
    const name = `mark ${mark}`;
    const when = { kind: 'mark', mark, node: null, where: {}, nth: this.#count(name) } as const;
    this.#observe(name + listFlags(detail), when, [node]);
  }

  onMessage(on: 'sent' | 'delivered', from: NodeId, to: NodeId, message: Message): void {
    const { type } = message;
    const name = `${on} ${type}`;
    const when = {
      kind: 'message',
      type,
      from: null,
      to: null,
      on,
      nth: this.#count(name),
    } as const;
    this.#observe(name + listFlags(message), when, on === 'sent' ? [from, to] : [to, from]);
  }

  onDiskChange(node: NodeId, change: DiskChange, file: string): void {
    const name = `${change} ${file}`;
    const when = {
      kind: 'disk',
      change,
      file: file || null,
      node: null,
      nth: this.#count(name),
    } as const;
    // The segments of a log differ only in their numbers.
    const kind = name.replace(/\d+/, '');
    this.#observe(kind, when, [node]);
    const unsynced = (this.#unsynced[node] ??= new Set());
    if (change !== 'sync') unsynced.add(kind);
    else {
      if (unsynced.size > 1) this.#splitWrites([...unsynced].join(), when, node);
      unsynced.clear();
    }
  }

  /** One fsync for several kinds of write is not atomic. Rare combinations are struck most. */
  #splitWrites(combination: string, when: Trigger, node: NodeId): void {
    const { bag, stream } = this.#options;
    const count = this.#count(combination);
    if (!bag.includes('crash-loop') || !this.#mayStrike()) return;
    if (stream.below(count * count) < SURE_SPLITS * SURE_SPLITS)
      this.#strike(CRASH_LOOP, when, [node], null);
  }

  #mayStrike(): boolean {
    const { fromUs, untilUs } = this.#options;
    const nowUs = this.#world.simulation.elapsedUs;
    return nowUs >= fromUs && nowUs < untilUs && this.#faults < MAX_FAULTS;
  }

  #count(name: string): number {
    const nth = (this.#occurrences.get(name) ?? 0) + 1;
    this.#occurrences.set(name, nth);
    return nth;
  }

  #observe(name: string, when: StepTrigger, nodes: readonly NodeId[]): void {
    const { stream } = this.#options;
    const nowUs = this.#world.simulation.elapsedUs;
    let step = this.#steps.get(name);
    if (step === undefined)
      this.#steps.set(name, (step = { next: { ...when, nth: 1 }, count: 0, nodes }));
    step.count += 1;
    step.nodes = nodes;
    if (!this.#mayStrike()) return;
    if (nowUs >= this.#nextAttackUs) this.#beginAttack(when, nowUs);
    else if (step === this.#attack?.step) this.#continueAttack(this.#attack, when, nowUs);
    else if (step.count === 1 && stream.chance(NEW_STEP_PPM))
      this.#strike(drawTactic(this.#options), when, nodes, null);
  }

  #beginAttack(when: Trigger, nowUs: number): void {
    const { stream, profile, bag, healsAll } = this.#options;
    const isRelay = bag.includes('isolate-one') && stream.chance(RELAY_PPM);
    const step = this.#pickStep(isRelay || stream.chance(MARK_PPM));
    const tactic = isRelay
      ? stream.pick([RELAY, healsAll ? RELAY : SIEGE])
      : drawTactic(this.#options);
    this.#attack = { step, tactic, strikesLeft: stream.pick(STRIKES_PER_ATTACK) };
    this.#nextAttackUs = nowUs + profile.forMaxUs + profile.gapMaxUs;
    // A rare step, such as an election, tends to recur when the node that last took it fails.
    if (step.count * profile.gapMinUs < nowUs) this.#strike(tactic, when, step.nodes, null);
  }

  #continueAttack(attack: Attack, when: Trigger, nowUs: number): void {
    if (nowUs < this.#nextStrikeUs) return;
    const { stream, profile } = this.#options;
    attack.strikesLeft -= 1;
    if (attack.strikesLeft === 0) this.#attack = null;
    const endUs = this.#strike(attack.tactic, when, attack.step.nodes, attack.step.next);
    this.#nextStrikeUs = nowUs + stream.between(0, profile.gapMinUs);
    this.#nextAttackUs = endUs + stream.between(profile.gapMinUs, profile.gapMaxUs);
  }

  /** Prefers rare steps, and late ones, because an attack on an early step prevents those. */
  #pickStep(prefersMarks: boolean): Step {
    const { stream } = this.#options;
    const all = [...this.#steps.values()];
    const marks = all.filter(({ next }) => next.kind === 'mark');
    const steps = marks.length > 0 && prefersMarks ? marks : all;
    const weights = steps.map(
      ({ count }, index) => (index + 1) * Math.ceil(MAX_RANKED_COUNT / count),
    );
    let left = stream.below(weights.reduce((sum, weight) => sum + weight, 0));
    return steps[weights.findIndex((weight) => (left -= weight) < 0)]!;
  }

  /** Returns the time at which the last of its faults ends, apart from those that last. */
  #strike(tactic: Tactic, when: Trigger, nodes: readonly NodeId[], next: Trigger | null): number {
    const nowUs = this.#world.simulation.elapsedUs;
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
      this.#inject(this.#options.adapt({ id, start: { when, delayUs }, end, action }), delayUs);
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

/** A rejection is often far rarer than an acceptance of the same type, so flags tell steps apart. */
function listFlags(fields: object): string {
  let flags = '';
  for (const name of Object.keys(fields)) if (fields[name as never] === true) flags += ` ${name}`;
  return flags;
}
