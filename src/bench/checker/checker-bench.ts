// Overview: Benchmarks of the history checkers. The `generate-*` files create seeded histories, and
// each case runs in a fresh process so that its peak memory can be measured.

import { execFileSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { workerPath } from '../../util/index.ts';
import type { Growth } from './object-growth.ts';
import { listCheckerBenchCases } from './run-checker-bench.ts';
import { listTransactionBenchCases } from './transaction-bench.ts';
import type { CheckerCaseResult } from './checker-case.ts';
import { type Metrics } from '../speed/engine-bench.ts';

const CASE = workerPath('checker-case');
const MILLION = 1_000_000;
const CLIENTS = 10;

/**
 * Measures the checking time and peak resident memory of each case, in a fresh process. `quick`
 * skips the cases with a million operations.
 */
export function benchChecker(quick: boolean): Metrics {
  const metrics: Metrics = {};
  const record = (name: string, result: CheckerCaseResult): void => {
    if (result.parseSeconds > 0) metrics[`${name}.parseSeconds`] = result.parseSeconds;
    metrics[`${name}.seconds`] = result.seconds;
    metrics[`${name}.residentMib`] = result.maxResidentMib;
    metrics[`${name}.definite`] = result.verdict === 'inconclusive' ? 0 : 1;
  };
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'));
  try {
    const file = join(folder, 'register.jsonl');
    writeRegisterFile(file, quick ? MILLION / 10 : MILLION);
    record(quick ? 'file-register-100k' : 'file-register-1m', runCase('file', file));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  for (const { name, generated } of listCheckerBenchCases())
    if (!quick || generated.operations < MILLION) record(name, runCase(name));
  for (const { name, transactions } of listTransactionBenchCases())
    if (!quick || transactions < MILLION / 10) record(name, runCase(name));
  for (const name of ['cc-ccv-100k-p20', 'all-models-100k-p10']) record(name, runCase(name));
  const sizes = quick ? ['1000', '10000'] : ['1000', '10000', '100000'];
  for (const one of runInProcess<Growth[]>(['objects', ...sizes])) {
    metrics[`${one.name}-${one.operations}.seconds`] = one.seconds;
    metrics[`${one.name}-${one.operations}.definite`] = one.definite ? 1 : 0;
  }
  return metrics;
}

function runCase(name: string, file?: string): CheckerCaseResult {
  return runInProcess(file === undefined ? [name] : [name, file]);
}

/** Runs checker-case.ts with these arguments in a fresh process. */
export function runInProcess<Result>(args: readonly string[]): Result {
  return JSON.parse(
    execFileSync(process.execPath, [CASE, ...args], { encoding: 'utf8' }),
  ) as Result;
}

/**
 * Streams a linearizable history of one register to a file. Each operation takes effect when it
 * completes.
 */
function writeRegisterFile(path: string, operations: number): void {
  const fd = openSync(path, 'w');
  let value: number | null = null;
  let lines: string[] = [];
  for (let done = 0; done < operations; done += CLIENTS) {
    for (let client = 0; client < CLIENTS; client += 1) {
      const argument = client % 2 === 0 ? `,"value":${done + client + 1}` : '';
      const f = client % 2 === 0 ? 'write' : 'read';
      lines.push(`{"process":${client},"type":"invoke","f":"${f}"${argument},"time":${done}}`);
    }
    for (let client = 0; client < CLIENTS; client += 1) {
      const writes = client % 2 === 0;
      if (writes) value = done + client + 1;
      lines.push(
        `{"process":${client},"type":"ok","f":"${writes ? 'write' : 'read'}","value":${value},"time":${done + 5}}`,
      );
    }
    if (lines.length > 100_000) {
      writeSync(fd, `${lines.join('\n')}\n`);
      lines = [];
    }
  }
  if (lines.length > 0) writeSync(fd, `${lines.join('\n')}\n`);
  closeSync(fd);
}
