import { parse } from 'yaml';

import { acceptRisks } from '../run-text.ts';
import { compileDocument, type ScenarioDocument } from '../../../src/search/documents/document.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';

/** Runs the replicated store once, and accepts what its settings give up. There are no faults unless the document adds them. */
export function runStore(
  document: Partial<ScenarioDocument> & Pick<ScenarioDocument, 'topology' | 'duration'>,
  seed = '1',
): RunResult {
  const whole: ScenarioDocument = {
    name: 'store',
    title: 'store',
    protocol: 'replication',
    disk: { sync: '0ms' },
    ...document,
  };
  const scenario = compileDocument({
    document: parse(acceptRisks(JSON.stringify(whole))),
    file: 'store.yaml',
    protocols: PROTOCOLS,
  });
  return runScenario(scenario, { seed });
}
