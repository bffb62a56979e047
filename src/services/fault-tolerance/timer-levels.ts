import type { PendingTimer } from '../node-internals/index.ts';
import type { NodeActivity } from '../runtime/index.ts';
import type { Simulation } from '../../sim/index.ts';
import { ServiceActivity } from '../activity/service-activity.ts';

const SAMPLE_INTERVAL_US = 500_000;
/** Longer timeouts implement expiry times. Their number follows the request rate, and is bounded. */
const MAX_TIMEOUT_MS = 10_000;

/** Groups the pending timers of a process by their delay and the code of their callback. */
export function groupTimers(service: NodeActivity): Map<string, PendingTimer[]> {
  const groups = new Map<string, PendingTimer[]>();
  for (const timer of service.listTimers()) {
    if (!timer.repeats && timer.delayMs > MAX_TIMEOUT_MS) continue;
    const key = `${timer.repeats ? 'interval' : 'timeout'} ${timer.delayMs} ${timer.code}`;
    const group = groups.get(key) ?? [];
    groups.set(key, group);
    group.push(timer);
  }
  return groups;
}

/** Remembers the size with which each group of timers began, such as the workers of a pool. */
export class TimerLevels {
  readonly #simulation: Simulation;
  readonly #levels = new Map<number, Map<string, number>>();
  #nextUs = 0;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  /** It schedules no event of its own, which would change the trace hash. */
  onEvent(): void {
    const simulation = this.#simulation;
    if (simulation.nowUs < this.#nextUs) return;
    this.#nextUs = simulation.nowUs + SAMPLE_INTERVAL_US;
    for (const [node, service] of ServiceActivity.find(simulation)?.services ?? []) {
      const levels = this.#levels.get(node) ?? new Map<string, number>();
      this.#levels.set(node, levels);
      for (const [key, { length }] of groupTimers(service))
        if (!levels.has(key)) levels.set(key, length);
    }
  }

  findFirstLevel(node: number, key: string): number | undefined {
    return this.#levels.get(node)?.get(key);
  }
}
