import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import type { RunOptions } from '../../src/scenario/run/run-options.ts';
import type { PropertyResult, RunResult } from '../../src/scenario/run/run-result.ts';
import type { Scenario } from '../../src/scenario/model/scenario.ts';
import { toy } from './toy-protocol.ts';

const HEAD: Readonly<Record<string, string>> = {
  name: 'name: toy-run',
  title: 'title: a test',
  protocol: 'protocol: toy',
  topology: 'topology: { servers: 2, clients: 2 }',
  network: 'network: { latency: 1ms }',
  duration: 'duration: 200ms',
  liveness: 'liveness: 300ms',
};

/**
 * Compiles a scenario of the toy protocol. Each line replaces the default line with the same key.
 */
export function toyScenario(...lines: readonly string[]): Scenario {
  const defaults = Object.entries(HEAD).filter(
    ([key]) => !lines.some((line) => line.startsWith(`${key}:`)),
  );
  const idle = /^(workload|script):/m.test(lines.join('\n')) ? [] : ['script: []'];
  const text = [...defaults.map(([, line]) => line), ...lines, ...idle].join('\n');
  return compileScenario(text, 'toy-run.yaml', { toy });
}

export function runToy(lines: readonly string[], options: Partial<RunOptions> = {}): RunResult {
  return runScenario(toyScenario(...lines), { seed: '1', ...options });
}

export function property(result: RunResult, name: string): PropertyResult {
  const found = result.properties.find((one) => one.name === name);
  if (found === undefined) throw new Error(`the run has no property ${name}`);
  return found;
}

export const WORKLOAD = 'workload: { mix: { read: 1, write: 1 }, think: [1ms, 5ms] }';
