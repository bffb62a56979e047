import { listEnabledChecks } from '../checks/resilience/options.ts';
import type { Scenario } from '../scenario.ts';
import type { Problems } from '../spec/problems.ts';
import type { ScenarioFile } from '../spec/schema.ts';

/** Compiles the option `checks`. */
export function compileChecks(
  file: ScenarioFile,
  hasServices: boolean,
  problems: Pick<Problems, 'add'>,
): Pick<Scenario, 'checks'> {
  const checks = listEnabledChecks(file);
  if (checks.length === 0) return {};
  if (!hasServices && file.checks !== undefined)
    problems.add(['checks'], 'these checks need a Node.js service', 'remove `checks`');
  return { checks };
}
