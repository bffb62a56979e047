import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';

/**
 * Reproduces in simulation the bugs that probing redlock 5.0.0-beta.2 on five real servers found.
 */
function run(name: string, withBug: boolean) {
  const file = new URL(`../../../../scenarios/redlock/${name}.yaml`, import.meta.url);
  const text = readFileSync(file, 'utf8');
  const scenario = compileScenario(
    withBug ? text : text.replace(/^bug: .*\n/m, '').replace(/^(require|properties):[\s\S]*/m, ''),
    `${name}.yaml`,
    PROTOCOLS,
  );
  return runScenario(scenario, { seed: '1' });
}

describe('a lock with negative validity', () => {
  it('is returned by a client that never checks validity', () => {
    const { properties } = run('redlock-slow-node-unchecked', true);
    const { verdict, sentence } = properties.find(({ name }) => name === 'validity-at-return')!;
    expect(verdict).toBe('violated');
    expect(Number(/(-[\d.]+) ms/.exec(sentence)?.[1])).toBeLessThan(0);
  });

  it('is never returned by the correct client on the same slow node', () => {
    const { properties } = run('redlock-slow-node-unchecked', false);
    expect(properties.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  });
});

describe('two clients with two of four nodes each', () => {
  it('hang if they wait for a majority', () => {
    const { operations, properties } = run('redlock-2-2-split-hangs', true);
    expect(operations.get('increment')).toMatchObject({ ok: 1 });
    expect(properties.find(({ name }) => name === 'liveness')?.verdict).toBe('violated');
  });

  it('release and retry once all nodes have responded', () => {
    const { operations } = run('redlock-2-2-split-hangs', false);
    expect(operations.get('increment')).toMatchObject({ ok: 3 });
  });
});
