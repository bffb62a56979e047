import type { RunResult } from '../../scenario/index.ts';
import { describeFault } from '../../report/index.ts';
import type { SimWorld } from './sim-world.ts';

/** Tracks the extra rule of a `simTest`: some seed must use each scheduled fault and each rule. */
export class TestCoverage {
  /** Why each has not been used, or null if it has. */
  readonly #reasons = new Map<string, string | null>();

  add(world: SimWorld, { scenario, seed, experiment, faults: reports }: RunResult): void {
    this.#require(
      'any run',
      experiment?.isCovered !== false,
      () =>
        `the experiment of seed ${seed} could not be carried out, and no other run checked anything.`,
    );
    if (experiment !== undefined) return;
    // The faults of the body come last.
    const firstOfBody = scenario.faults.length - world.faults.length;
    for (const [index, fault] of scenario.faults.entries()) {
      const report = reports.find(({ id }) => id === fault.id);
      if (scenario.mayMiss.has(fault.id) || report === undefined) continue;
      this.#require(`fault ${fault.id}`, report.effect > 0, () => {
        const problem = report.state === 'waiting' ? 'was not injected' : 'had no effect';
        const exemption =
          index < firstOfBody ? 'add `mayMiss: true` to it' : 'call `mayMiss()` before it';
        return `fault ${fault.id} (${describeFault(fault)}) ${problem} in any seed${report.obstacle === undefined ? '' : `: ${report.obstacle}`}. Change its time, trigger or target, or ${exemption}.`;
      });
    }
    for (const [name, isEvaluated] of world.evaluatedRules)
      this.#require(`rule ${name}`, isEvaluated, () => describeUnusedRule(name, world));
  }

  describeUnused(): string[] {
    return [...this.#reasons.values()].filter((reason) => reason !== null);
  }

  #require(key: string, isUsed: boolean, describe: () => string): void {
    if (isUsed) this.#reasons.set(key, null);
    else if (!this.#reasons.has(key)) this.#reasons.set(key, describe());
  }
}

function describeUnusedRule(name: string, { eventualRules }: SimWorld): string {
  const condition =
    name in eventualRules
      ? 'It needs a liveness phase, so `liveness` must not be `none`.'
      : 'Rules apply only once every node has started.';
  return `the rule "${name}" was not evaluated in any seed. ${condition}`;
}
