// Overview: Random faults that follow what a protocol does. Most bugs need a fault within a few
// message delays of one step, which a random time rarely hits. `aimed-nemesis.ts` watches the marks,
// messages and disk writes of a run, and chooses where to strike. `strikes.ts` draws the faults.
// Each is an ordinary triggered fault, so the resulting schedule replays and shrinks like any other.

import type { Message, NodeId } from '../../engine/env.ts';
import type { RandomStream } from '../../engine/random.ts';
import type { DiskChange } from '../../engine/ports.ts';
import type { Fault, Trigger } from '../fault.ts';
import type { FaultWorld } from '../fault-world.ts';
import type { TriggerListener } from '../trigger-hub.ts';
import { drawStrike, drawTactic, type AimOptions, type Tactic } from './strikes.ts';

/** One kind of step, such as "a rejected vote is sent". */
interface Step {
  count: number;
  /** The run aims at this step while its share of attention exceeds this random number. */
  readonly thresholdPpm: number;
  tactic?: Tactic;
}

/** The share of runs that aim at a rare mark, and at a rare message or disk write. */
const MARK_PPM = 300_000;
const OTHER_PPM = 60_000;
/** A step that occurs more often than this in a run gets a quarter of that attention. */
const MAX_RARE_COUNT = 20;
const MAX_FAULTS = 60;

/** @internal */
export class AimedNemesis implements TriggerListener {
  readonly #world: FaultWorld;
  readonly #options: AimOptions;
  readonly #stream: RandomStream;
  readonly #inject: (fault: Fault, delayUs: number) => void;
  readonly #steps = new Map<string, Step>();
  /** The occurrences so far, as a trigger counts them. */
  readonly #occurrences = new Map<string, number>();
  /** Multiplies all attention. It grows while nothing is struck, so that no run stays quiet. */
  #reach = 1;
  #quietSinceUs: number;
  #faults = 0;

  /** @param inject Receives each fault at the moment at which its trigger fires. */
  constructor(
    world: FaultWorld,
    options: AimOptions,
    inject: (fault: Fault, delayUs: number) => void,
  ) {
    this.#world = world;
    this.#options = options;
    this.#stream = options.stream;
    this.#inject = inject;
    this.#quietSinceUs = options.fromUs;
  }

  onMark(node: NodeId, mark: string, detail: object): void {
    const nth = this.#count(`mark ${mark}`);
    const step = this.#select(`mark ${mark}${listFlags(detail)}`, MARK_PPM);
    if (step !== null)
      this.#strike(step, { kind: 'mark', mark, node: null, where: {}, nth }, [node]);
  }

  onMessage(on: 'sent' | 'delivered', from: NodeId, to: NodeId, message: Message): void {
    const { type } = message;
    const nth = this.#count(`${on} ${type}`);
    const step = this.#select(`${on} ${type}${listFlags(message)}`, OTHER_PPM);
    if (step === null) return;
    const trigger = { kind: 'message', type, from: null, to: null, on, nth } as const;
    this.#strike(step, trigger, on === 'sent' ? [from, to] : [to, from]);
  }

  onDiskChange(node: NodeId, change: DiskChange, file: string): void {
    const nth = this.#count(`${change} ${file}`);
    // The segments of a log differ only in their numbers.
    const step = this.#select(`${change} ${file.replace(/\d+/, '')}`, OTHER_PPM);
    if (step !== null)
      this.#strike(step, { kind: 'disk', change, file: file || null, node: null, nth }, [node]);
  }

  #count(name: string): number {
    const nth = (this.#occurrences.get(name) ?? 0) + 1;
    this.#occurrences.set(name, nth);
    return nth;
  }

  /** Returns the step if this occurrence of it is to be struck. */
  #select(name: string, sharePpm: number): Step | null {
    const { fromUs, untilUs, profile } = this.#options;
    const nowUs = this.#world.simulation.elapsedUs;
    if (nowUs < fromUs || nowUs >= untilUs || this.#faults >= MAX_FAULTS) return null;
    let step = this.#steps.get(name);
    if (step === undefined)
      this.#steps.set(name, (step = { count: 0, thresholdPpm: this.#stream.below(1_000_000) }));
    step.count += 1;
    if (nowUs - this.#quietSinceUs > profile.gapMaxUs) {
      this.#reach *= 2;
      this.#quietSinceUs = nowUs;
    }
    const attentionPpm = (this.#reach * sharePpm) / (step.count > MAX_RARE_COUNT ? 4 : 1);
    if (attentionPpm <= step.thresholdPpm) return null;
    // A rare step is struck every time, and a frequent one about once in each gap.
    const intervalUs = (nowUs - fromUs) / step.count;
    return this.#stream.between(0, profile.gapMaxUs) <= intervalUs ? step : null;
  }

  /** @param nodes The node that took the step, and the other end of its message. */
  #strike(step: Step, when: Trigger, nodes: readonly NodeId[]): void {
    const nowUs = this.#world.simulation.elapsedUs;
    step.tactic ??= drawTactic(this.#options);
    this.#quietSinceUs = nowUs;
    this.#reach = 1;
    for (const { delayUs, end, action } of drawStrike(
      step.tactic,
      nodes,
      this.#world,
      this.#options,
    )) {
      if (nowUs + delayUs >= this.#options.untilUs) return;
      this.#faults += 1;
      const id = `aimed${this.#faults}`;
      this.#inject(this.#options.adapt({ id, start: { when, delayUs }, end, action }), delayUs);
    }
  }
}

/** A rejection is often far rarer than an acceptance of the same type, so flags tell steps apart. */
function listFlags(fields: object): string {
  let flags = '';
  for (const name in fields) if (fields[name as never] === true) flags += ` ${name}`;
  return flags;
}
