import type { Call, CallStage } from '../calls/call.ts';
import { CallLog } from '../calls/call-log.ts';
import { matchesCall } from '../calls/call-pattern.ts';
import type { NodeId } from '../engine/env.ts';
import { matchesNodeName } from '../engine/node-env.ts';
import type { Simulation } from '../engine/simulation.ts';
import type { Trigger } from './fault.ts';

type RequestTrigger = Extract<Trigger, { readonly kind: 'request' }>;

interface WaitingTrigger {
  readonly trigger: RequestTrigger;
  /** The true time at which `wait` was called. */
  readonly addedUs: number;
  readonly action: (call: Call) => void;
  left: number;
}

/** Fires request triggers on the calls of the call log. */
export class RequestTriggers {
  readonly #simulation: Simulation;
  readonly #waiting = new Set<WaitingTrigger>();
  /** The true time at which each fault started. */
  readonly #faultStartsUs = new Map<string, number>();
  #log: CallLog | null = null;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  /** Starts decoding. A trigger sees only the connections that are opened after this. */
  observe(): void {
    if (this.#log !== null) return;
    this.#log = CallLog.of(this.#simulation);
    this.#log.listen((stage, call) => {
      this.#onCall(stage, call);
    });
  }

  wait(trigger: RequestTrigger, action: (call: Call) => void): void {
    this.observe();
    this.#waiting.add({ trigger, addedUs: this.#simulation.nowUs, action, left: trigger.nth });
  }

  onFaultStart(id: string): void {
    this.#faultStartsUs.set(id, this.#simulation.nowUs);
  }

  #onCall(stage: CallStage, call: Call): void {
    for (const waiting of this.#waiting) {
      if (waiting.trigger.on !== stage || !this.#counts(waiting, call)) continue;
      waiting.left -= 1;
      if (waiting.left > 0) continue;
      this.#waiting.delete(waiting);
      waiting.action(call);
    }
  }

  /** A name that no node has is that of a service, and stands for its replicas. */
  #isNamed(node: NodeId, name: string | null): boolean {
    const simulation = this.#simulation;
    if (name === null || name === simulation.nameOf(node)) return true;
    return (
      matchesNodeName(simulation.nameOf(node), name) &&
      simulation.hosts.every((host) => host.name !== name)
    );
  }

  #counts({ trigger, addedUs }: WaitingTrigger, call: Call): boolean {
    const simulation = this.#simulation;
    const { nowUs, originUs, elapsedUs } = simulation;
    const { sinceUs, sinceFault, beforeUs = Infinity, withinUs = Infinity } = trigger;
    const startUs = Math.max(
      addedUs,
      sinceUs === undefined ? 0 : originUs + sinceUs,
      sinceFault === undefined ? 0 : (this.#faultStartsUs.get(sinceFault) ?? Infinity),
    );
    return (
      nowUs >= startUs &&
      nowUs < startUs + withinUs &&
      elapsedUs < beforeUs &&
      this.#isNamed(call.from, trigger.from) &&
      this.#isNamed(call.to, trigger.to) &&
      (trigger.newConnection !== true || this.#log!.findConnect(call).sent.atUs >= startUs) &&
      matchesCall(trigger.request, call, trigger.newConnection)
    );
  }
}
