import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import type { Scenario } from '../../../src/scenario/model/scenario.ts';
import { recordRun, type RecordedRun } from '../../../src/report/trace/recorded-run.ts';

const SCENARIOS = join(import.meta.dirname, '..', '..', '..', 'scenarios');

/** Loads a bundled scenario, such as `raft/showcase`. */
export function loadBundledScenario(name: string): Scenario {
  const file = join(SCENARIOS, `${name}.yaml`);
  return compileScenario(readFileSync(file, 'utf8'), file, PROTOCOLS);
}

export function recorded(name: string, seed?: string): RecordedRun {
  const scenario = loadBundledScenario(name);
  return recordRun(scenario, { seed: seed ?? scenario.defaultSeed });
}
