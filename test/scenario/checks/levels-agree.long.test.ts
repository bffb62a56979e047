import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkAll } from '../../../src/checker/consistency/lattice/check-all.ts';
import {
  CONSISTENCIES,
  isConsistencyLevel,
} from '../../../src/checker/consistency/lattice/consistency.ts';
import { readHistory } from '../../../src/history/formats/read-history.ts';
import { writeJsonl } from '../../../src/history/formats/write-jsonl.ts';
import { listRecordingNodes, withClientNames } from '../../../src/scenario/run/client-names.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';

/** Convergence is excluded because a stored history does not say when the writes stopped. */
const LEVELS = CONSISTENCIES.filter(
  (level) => isConsistencyLevel(level) && level !== 'quiescent-convergence',
);

const CONFIGURATIONS = [
  'protocol: raft\nconfig: { reads: anyLocal }',
  'protocol: raft\nconfig: { reads: leaderLocal }',
  'protocol: replication\nconfig: { reads: random }',
  'protocol: replication\nconfig: { writes: regions }',
];
const SEEDS = 8;

function run(configuration: string, seed: number): RunResult {
  const declared = LEVELS.map((level) => `${level}: holds`).join(', ');
  const text = `name: levels-agree
title: a test
${configuration}
topology: { servers: 3, clients: 4 }
network: { latency: [1ms, 8ms] }
duration: 2s
workload: { operations: 12, mix: { read: 2, write: 1 }, keys: 2, think: [0ms, 60ms] }
nemesis: default
properties: { ${declared} }
`;
  const scenario = compileScenario(text, 'levels-agree.yaml', PROTOCOLS);
  // Turn off exemptions, which a run applies but `check` does not know.
  const protocol = { ...scenario.protocol, findExemption: () => null };
  return runScenario({ ...scenario, protocol }, { seed: String(seed) });
}

describe('a run has the same verdicts as `check --consistency` on its stored history', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'levels-'));
  });
  afterAll(() => {
    rmSync(folder, { recursive: true });
  });

  const seen = new Set<string>();
  it.each(CONFIGURATIONS)('%s', async (configuration) => {
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const result = run(configuration, seed);
      const file = join(folder, 'history.jsonl');
      writeFileSync(file, writeJsonl(result.history));
      const { history } = await readHistory(file);
      const named = withClientNames(history, listRecordingNodes(result.scenario));
      const { verdicts } = checkAll(named, { only: LEVELS });
      for (const { consistency, verdict, summary } of verdicts) {
        const { verdict: judged, sentence } = result.properties.find(
          ({ name }) => name === consistency,
        )!;
        const where = `${consistency}, seed ${seed}`;
        expect(judged, where).toBe(verdict);
        if (verdict === 'violated') expect(sentence, where).toBe(summary);
        seen.add(`${consistency} ${verdict}`);
      }
    }
  });

  it('the runs include a violation of every level', () => {
    for (const level of LEVELS) expect([...seen]).toContain(`${level} violated`);
  });
});
