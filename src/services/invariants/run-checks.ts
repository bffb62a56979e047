import { attemptCheck, type Checker } from './attempt.ts';
import type { Check } from './parse-checks.ts';
import type { InvariantRun, Outcome } from './run-state.ts';

const FIRST_RETRY_US = 250_000;

/**
 * Evaluates the checks concurrently, so that a slow one does not move another's deadline. Nothing
 * shows when a system has finished its background work, so a failure counts only if it persists.
 */
export async function runChecks(
  checks: readonly Check[],
  { outcomes }: InvariantRun,
  checker: Checker,
): Promise<void> {
  const decide = async (check: Check, afterUs: number): Promise<Outcome> => {
    if (afterUs > 0) await checker.sleep(afterUs);
    const outcome = await repeatUntilPassed(check, checker);
    outcomes.set(check.name, outcome);
    return outcome;
  };
  const first = await Promise.all(checks.map((check) => decide(check, check.afterUs)));
  // While one check was failing, the system was still at work, and may have broken another.
  const busyUntilUs = Math.max(
    ...first.map(({ attempts, lastUs }, at) =>
      attempts > 1 && checks[at]!.kind !== 'sometimes' ? lastUs : 0,
    ),
  );
  const outdated = checks.filter(
    ({ kind }, at) => kind === 'atEnd' && hasPassed(first[at]!) && first[at]!.lastUs < busyUntilUs,
  );
  for (const { name } of outdated) outcomes.delete(name);
  await Promise.all(outdated.map((check) => decide(check, 0)));
}

const hasPassed = ({ result }: Pick<Outcome, 'result'>): boolean =>
  result === 'passed' || result === 'empty';

async function repeatUntilPassed(check: Check, checker: Checker): Promise<Outcome> {
  const { simulation } = checker;
  const firstUs = simulation.elapsedUs;
  let pauseUs = check.kind === 'sometimes' ? check.withinUs : FIRST_RETRY_US;
  let isLast = check.withinUs === 0;
  const failures: string[] = [];
  for (let attempts = 1; ; attempts += 1) {
    const lastUs = simulation.elapsedUs;
    const attempt = await attemptCheck(check, checker);
    const leftUs = firstUs + check.withinUs - simulation.elapsedUs;
    failures.push([attempt.message, ...attempt.details].join('\n'));
    if (hasPassed(attempt) || isLast || leftUs <= 0) {
      // The last pause can be too short for any change, so the one before it counts too.
      const wasChanging = new Set(failures.slice(-3)).size > 1;
      return { ...attempt, attempts, wasChanging, firstUs, lastUs, event: simulation.trace.events };
    }
    isLast = pauseUs >= leftUs;
    await checker.sleep(Math.min(pauseUs, leftUs));
    pauseUs *= 2;
  }
}
