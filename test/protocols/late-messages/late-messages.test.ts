import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { compileScenario, PROTOCOLS, runScenario } from '../../../src/scenario/index.ts';

function run(text: string) {
  const scenario = compileScenario(text, 'late.yaml', PROTOCOLS);
  const { properties } = runScenario(scenario, { seed: scenario.defaultSeed, judgeBug: false });
  return { scenario, violated: properties.filter(({ verdict }) => verdict === 'violated') };
}

// Each file is named after the planted bug that it exposes.
const BUGS = readdirSync(import.meta.dirname).flatMap(
  (file) => /^(.*)\.yaml$/.exec(file)?.slice(1) ?? [],
);

it.each(BUGS)('correct code passes the scenario that exposes %s', (bug) => {
  const text = readFileSync(new URL(`${bug}.yaml`, import.meta.url), 'utf8');
  expect(run(text).violated).toEqual([]);
  const { scenario, violated } = run(`${text}\nbug: ${bug}\n`);
  const { caughtBy } = scenario.subject.bugs.find(({ id }) => id === bug);
  expect(caughtBy).toContain(violated[0]?.name);
});

describe('a violation names the bound on delay that its run exceeded', () => {
  const listBroken = (text: string) =>
    run(text).violated.map(({ name, reasons }) => [
      name,
      reasons.filter(({ kind }) => kind === 'assumption broken').length,
    ]);
  const lateTry = (delay: string) => `name: late-try
runToEnd: false
protocol: tcc
config: { fenceRetention: 1s, messageLifetime: 500ms }
script: [{ at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }]
faults: [{ at: 0s, kind: late, types: [Try], reorder: 100%, delay: ${delay} }]`;

  it('for a Try that outlives its fence row', () => {
    expect(listBroken(lateTry('400ms'))).toEqual([]);
    expect(listBroken(lateTry('4s'))).toEqual([['no-suspension', 1]]);
    expect(run(lateTry('4s')).violated[0].because.join(' ')).toMatch(
      /Try .*4\.0.*messageLifetime.*500/,
    );
  });

  it('but not for a bug that needs no such delay', () => {
    expect(listBroken(`${lateTry('400ms')}\nbug: answers-before-disk`)).toEqual([
      ['persist-before-send', 0],
    ]);
  });

  it('for a holder that is paused beyond its lease', () => {
    const paused = `name: paused-holder
protocol: redlock
config: { ttl: 1s, hold: [200ms, 300ms] }
script:
  - { at: 100ms, client: c1, do: increment }
  - { at: 1500ms, client: c2, do: increment }
faults: [{ at: 200ms, for: 3s, kind: pause, target: c1 }]`;
    expect(listBroken(paused)).toContainEqual(['mutual-exclusion-belief', 1]);
  });
});
