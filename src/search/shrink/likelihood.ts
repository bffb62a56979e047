import { runInSteps, type Scenario } from '../../scenario/index.ts';
import type { Fault } from '../../sim/index.ts';

/** How often the run still fails if its random streams are reseeded at an event. */
export interface LikelihoodPoint {
  /** The event after which the streams are reseeded, or 0 for the start of the run. */
  readonly event: number;
  readonly failed: number;
  readonly runs: number;
}

export interface LikelihoodOptions {
  readonly seed: string;
  readonly schedule: readonly Fault[];
  /** The property whose violation counts as a failure. */
  readonly property: string;
  /** The event at which the violation was detected. All branch points lie before it. */
  readonly untilEvent: number;
  /** Number of branch points. */
  readonly cuts: number;
  /** Number of runs from each branch point. */
  readonly runs: number;
}

export interface Likelihood {
  readonly points: readonly LikelihoodPoint[];
  /**
   * The adjacent points between which the failure rate rises most. The events between them made the
   * failure likely.
   */
  readonly jump: { readonly before: LikelihoodPoint; readonly after: LikelihoodPoint } | null;
}

/**
 * Measures bug likelihood over time, in Antithesis's sense. The run is replayed up to a branch
 * point and continued many times with new random choices and the same fault schedule. The interval
 * with the largest rise in failures is then subdivided. The result is deterministic, because the
 * new seeds derive from the run's seed. It yields the partial result several times per second.
 */
export function* likelihoodInSteps(
  scenario: Scenario,
  options: LikelihoodOptions,
): Generator<Likelihood, Likelihood> {
  const { untilEvent, cuts } = options;
  const known = new Map<number, LikelihoodPoint>();
  const soFar = (): Likelihood => {
    const points = sortPoints(known);
    return { points, jump: findLargestRise(points) };
  };
  function* measure(from: number, to: number): Generator<Likelihood, void> {
    for (let cut = 0; cut <= cuts; cut += 1) {
      const event = from + Math.floor(((to - from) * cut) / cuts);
      if (known.has(event)) continue;
      let failed = 0;
      for (let run = 0; run < options.runs; run += 1) {
        const steps = failsFrom(scenario, options, event, run);
        let step = steps.next();
        for (; step.done !== true; step = steps.next()) yield soFar();
        if (step.value) failed += 1;
      }
      known.set(event, { event, failed, runs: options.runs });
    }
  }
  yield* measure(0, untilEvent);
  const { jump } = soFar();
  if (jump !== null) yield* measure(jump.before.event, jump.after.event);
  return soFar();
}

function sortPoints(points: ReadonlyMap<number, LikelihoodPoint>): LikelihoodPoint[] {
  return [...points.values()].sort((a, b) => a.event - b.event);
}

function* failsFrom(
  scenario: Scenario,
  { seed, schedule, property }: LikelihoodOptions,
  event: number,
  run: number,
): Generator<unknown, boolean> {
  const freshSeed = `${seed}/from ${event}/run ${run}`;
  const { properties } = yield* runInSteps(scenario, {
    seed,
    schedule,
    stopAtViolation: true,
    judgeBug: false,
    prepare: ({ simulation }) => {
      if (event === 0) {
        simulation.streams.reseed(freshSeed);
        return;
      }
      const observer = simulation.observer ?? {};
      const onEvent = observer.onEvent?.bind(observer);
      observer.onEvent = (now) => {
        if (now === event) simulation.streams.reseed(freshSeed);
        onEvent?.(now);
      };
      simulation.observer = observer;
    },
  });
  return properties.some(({ name, verdict }) => name === property && verdict === 'violated');
}

function findLargestRise(points: readonly LikelihoodPoint[]): Likelihood['jump'] {
  let best: Likelihood['jump'] = null;
  let maxRise = 0;
  for (const [index, after] of points.slice(1).entries()) {
    const before = points[index]!;
    const rise = after.failed / after.runs - before.failed / before.runs;
    if (rise <= maxRise) continue;
    maxRise = rise;
    best = { before, after };
  }
  return best;
}
