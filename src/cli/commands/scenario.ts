import { formatProblem, ScenarioError } from '../../util/index.ts';
import { EXIT } from '../io/exit-codes.ts';
import { loadScenario, selectScenarios } from '../inputs/find-scenarios.ts';
import { print, printStderr } from '../io/output.ts';

/**
 * Implements `splitbrain scenario validate`, which reports the problems in every file. Returns the
 * exit code.
 */
export function validate(names: readonly string[]): number {
  let failed = 0;
  const entries = selectScenarios(names);
  for (const { file } of entries)
    try {
      const scenario = loadScenario(file);
      print(`${file}: ${scenario.name} is valid`);
      for (const warning of scenario.warnings ?? [])
        printStderr(`warning: ${formatProblem(file, warning)}`);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      failed += 1;
      printStderr(error.message);
    }
  print(`${entries.length - failed} passed, ${failed} failed`);
  return failed === 0 ? EXIT.ok : EXIT.usage;
}

/** Implements `splitbrain scenario schema`. */
export async function printSchema(): Promise<void> {
  const { createScenarioJsonSchema } = await import('../../services/spec/json-schema.ts');
  print(JSON.stringify(createScenarioJsonSchema(), null, 2));
}
