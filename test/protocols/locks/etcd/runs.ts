import { readFileSync } from 'node:fs';

import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import type { RunResult } from '../../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import { parseScenario } from '../../bug-setup.ts';

export type Document = Readonly<Record<string, unknown>>;

/** Parses a bundled scenario so that a test can modify it. */
export function loadScenario(name: string): Document {
  const file = new URL(`../../../../scenarios/etcd/${name}.yaml`, import.meta.url);
  return parseScenario(readFileSync(file, 'utf8'));
}

export function runDocument(document: Document, seed: string): RunResult {
  return runScenario(compileScenario(JSON.stringify(document), 'varied.yaml', PROTOCOLS), { seed });
}

/** Lists the properties whose verdict differs from the one that the scenario expects. */
export function listUnexpected({ properties }: RunResult): readonly string[] {
  return properties
    .filter(({ verdict, declared }) => verdict !== declared)
    .map(({ name, verdict, sentence }) => `${name} ${verdict}: ${sentence}`);
}
