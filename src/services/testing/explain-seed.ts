import { getOutcome, runScenario, type RunResult } from '../../scenario/index.ts';
import { compileDocument, shrink, type ShrinkResult, type Subject } from '../../search/index.ts';
import type { DeclaredTest } from './declared-test.ts';
import { createTestSubject } from './test-run.ts';
import type { SimWorld } from './sim-world.ts';

/** A failing seed of a test, converted to a scenario run. */
export interface ExplainedSeed {
  readonly subject: Subject;
  readonly run: RunResult;
  /** The smallest run with the same failure, or null if shrinking is disabled. */
  readonly shrunk: ShrinkResult | null;
}

/**
 * Reruns a failing seed as a scenario and shrinks it for at most `maxMs` (0 disables shrinking). If
 * the test cannot be rerun that way, returns the reason.
 */
export function explainSeed(
  test: DeclaredTest,
  world: SimWorld,
  file: string,
  maxMs: number,
): ExplainedSeed | string {
  const { runName: seed, result } = world;
  if (result === null) return 'the test failed before it called sim.run()';
  try {
    const subject = createTestSubject(test, world, file);
    const run = runScenario(compileDocument(subject), { seed });
    // The resilience checks continue the trace after the body has seen its hash.
    if (run.hash !== result.trace.hash() || getOutcome(run.properties) !== 'failed')
      return 'the test body awaits something other than the simulation';
    const limits = { maxMs: maxMs * 0.6, explainMs: maxMs * 0.4 };
    return {
      subject,
      run,
      shrunk: maxMs === 0 ? null : shrink({ subject, seed, limits, explain: false }),
    };
  } catch (error) {
    return (error as Error).message;
  }
}
