import { findImpliedWeakenings } from '../../src/cli/inputs/implied-weakenings.ts';
import { writeImpliedWeakenings } from '../../src/upgrade/implied-weakenings.ts';
import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import type { RunResult } from '../../src/scenario/run/run-result.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';

/** Runs an inline scenario. The name and the title are added automatically. */
export function runText(lines: string, seed = '1'): RunResult {
  const text = `name: t\ntitle: t\n${lines}`;
  return runScenario(compileScenario(text, 't.yaml', PROTOCOLS), { seed });
}

/** Adds the lines that accept all that the settings are known to give up. */
export function acceptRisks(text: string): string {
  return writeImpliedWeakenings(text, findImpliedWeakenings);
}

/** Returns the names of the violated properties. */
export function violatedOf({ properties }: RunResult): readonly string[] {
  return properties.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
}

/** Returns the names of the properties whose violations were all excused. */
export function excusedOf({ properties }: RunResult): readonly string[] {
  return properties.filter(({ excused }) => excused).map(({ name }) => name);
}
