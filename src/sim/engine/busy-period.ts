import { BUSY } from './event-kind.ts';
import type { NodeHost } from './node-host.ts';

/** The side effects that a process produced after `computedUs` of CPU time within one event. */
export interface DeferredStep {
  readonly computing: BusyPeriod;
  readonly computedUs: number;
  readonly actions: (() => void)[];
}

interface UnhashedAction {
  readonly computedUs: number;
  readonly atUs: number;
  readonly action: () => void;
}

/**
 * Models the CPU time that a process spends within one event. Its code runs immediately, ahead of
 * simulated time. Its side effects are deferred until simulated time catches up, and incoming
 * events wait until it is idle. If the process is killed earlier, the deferred messages are never
 * sent. File writes are not deferred, so they remain as if the process had been faster.
 */
export class BusyPeriod {
  /** Whether the process was killed, which cancels the remaining steps. */
  #isCancelled = false;
  readonly #host: NodeHost;
  #last: DeferredStep | null = null;
  /** Steps that became due while the process was paused. */
  #waiting: DeferredStep[] = [];
  /** Actions of {@link addUnhashed} that have no step at their own time, in order. */
  readonly #unhashed: UnhashedAction[] = [];

  constructor(host: NodeHost) {
    this.#host = host;
  }

  /** Defers `action` until simulated time reaches the process's current local time. */
  add(action: () => void): void {
    const computedUs = this.#host.aheadUs;
    if (this.#last?.computedUs !== computedUs) {
      this.#last = { computing: this, computedUs, actions: [] };
      this.#schedule(this.#last, this.#host.nowUs);
    }
    this.#last.actions.push(action);
  }

  /** Like {@link add}, but waits for the next step, because one of its own would be an event. */
  addUnhashed(action: () => void): void {
    const { aheadUs: computedUs, nowUs: atUs } = this.#host;
    if (this.#last?.computedUs === computedUs) this.#last.actions.push(action);
    else this.#unhashed.push({ computedUs, atUs, action });
  }

  /** Cancels the remaining steps of a process that was killed. */
  cancel(): void {
    this.#isCancelled = true;
    this.#runUnhashed(({ atUs }) => atUs <= this.#host.simulation.nowUs);
  }

  /** Call it if the process has exited, so that no further step will be added. */
  close(): void {
    const finish = (): void => {
      this.#runUnhashed(() => true);
    };
    if (this.#last === null) finish();
    else this.#last.actions.push(finish);
  }

  #runUnhashed(isDue: (one: UnhashedAction) => boolean): void {
    const due = this.#unhashed.splice(0, this.#unhashed.findLastIndex(isDue) + 1);
    for (const { action } of due) action();
  }

  #schedule(step: DeferredStep, atUs: number): void {
    const { simulation, id } = this.#host;
    simulation.schedule(atUs, BUSY, id, -1, step.computedUs, 0, step);
  }

  /** Runs a step that has become due. */
  runStep(step: DeferredStep): void {
    const host = this.#host;
    if (this.#isCancelled) return;
    if (host.isPaused()) {
      this.#waiting.push(step);
      return;
    }
    host.simulation.record(BUSY, host.id, -1, step.computedUs, 0, undefined);
    this.#runUnhashed(({ computedUs }) => computedUs <= step.computedUs);
    for (const action of step.actions) action();
  }

  /** Reschedules the steps that became due during a pause. */
  resume(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const step of waiting) this.#schedule(step, this.#host.simulation.nowUs);
  }
}
