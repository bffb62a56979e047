import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';

import { expect } from 'vitest';

import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import type { RunOptions } from '../../src/scenario/run/run-options.ts';
import type { Scenario } from '../../src/scenario/model/scenario.ts';

const FOLDER = new URL('../../scenarios/', import.meta.url);

/** The name of each bundled scenario, such as `raft/showcase`. */
export const BUNDLED: readonly string[] = readdirSync(FOLDER, { recursive: true })
  .map((file) => String(file).replaceAll('\\', '/'))
  .filter((file) => file.endsWith('.yaml'))
  .map((file) => file.slice(0, -'.yaml'.length))
  .sort((a, b) => (a < b ? -1 : 1));

export const readScenarioText = (name: string): string =>
  readFileSync(new URL(`${name}.yaml`, FOLDER), 'utf8');

export function bundled(name: string, change = (text: string) => text): Scenario {
  return compileScenario(change(readScenarioText(name)), `${name}.yaml`, PROTOCOLS);
}

/** Lists the verdicts that differ from what the scenario declares. */
export function listUnexpectedVerdicts(
  scenario: Scenario,
  seeds: readonly string[],
  options: Omit<RunOptions, 'seed'> = {},
): string[] {
  return seeds.flatMap((seed) =>
    runScenario(scenario, { ...options, seed })
      .properties.filter(({ verdict, declared, cutShort }) => verdict !== declared && !cutShort)
      .map(({ name, verdict, sentence }) => `seed ${seed}: ${name} ${verdict}: ${sentence}`),
  );
}

/** The scenario families with many clients or long runs. */
const SLOW_FAMILIES = ['load', 'redlock', 'zookeeper'];

/** The quick tests run every eighth scenario of the other families. The long tests run the rest. */
export const isLong = (name: string): boolean =>
  SLOW_FAMILIES.includes(name.split('/')[0]!) || BUNDLED.indexOf(name) % 8 !== 0;

export function expectDeclared(name: string): void {
  const scenario = bundled(name);
  expect(scenario.name).toBe(basename(name));
  expect(listUnexpectedVerdicts(scenario, [scenario.defaultSeed], { freeze: true })).toEqual([]);
}
