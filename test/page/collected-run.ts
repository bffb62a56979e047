import { readFileSync } from 'node:fs';

import { OpenRun } from '../../src/page/app/open-run.ts';
import { collectRun } from '../../src/report/html/collect-run.ts';
import type { RunData } from '../../src/report/html/report-data.ts';
import { RunProbe } from '../../src/report/html/run-probe.ts';
import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import type { RunResult } from '../../src/scenario/run/run-result.ts';

export interface CollectedRun {
  readonly result: RunResult;
  readonly data: RunData;
  readonly open: OpenRun;
}

/** Runs a bundled scenario and collects its report data, as `splitbrain report` does. */
export function collectScenario(scenario: string, seed = '1'): CollectedRun {
  const file = `scenarios/${scenario}.yaml`;
  return collectScenarioText(readFileSync(file, 'utf8'), file, seed);
}

/** Like {@link collectScenario}, but takes the scenario's text. */
export function collectScenarioText(
  text: string,
  file = 'scenario.yaml',
  seed = '1',
): CollectedRun {
  const probe = new RunProbe();
  const result = runScenario(compileScenario(text, file, PROTOCOLS), {
    seed,
    trace: 'full',
    prepare: probe.attach,
  });
  const data = collectRun(result, probe, { reproduce: 'npx splitbrain replay it' });
  return { result, data, open: new OpenRun(data) };
}
