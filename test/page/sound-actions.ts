import { readFileSync } from 'node:fs';

import { expect } from 'vitest';

import { CONSISTENCIES } from '../../src/checker/index.ts';
import { JOBS } from '../../src/page/playground/engine/jobs.ts';
import {
  compileScenario,
  compileSource,
  FAULTS_TOOK_EFFECT,
  PROTOCOLS,
  runScenario,
} from '../../src/scenario/index.ts';
import { Kind, RandomStream } from '../../src/sim/index.ts';
import { act, actRandomly, open, openBundled } from './playground/random-actions.ts';

export const getHead = ({ run }) => run.model.data.head;
const listVerdicts = (scenario): string[] =>
  getHead(scenario).properties.flatMap(({ name, verdict, notJudged }) =>
    notJudged === undefined ? `${name} ${verdict}` : [],
  );

/** The invariants, the consistency levels and the declarations of the compiled scenario. */
function listChecks({ document, run }): string[] {
  const { scenario } = compileSource(document, 'scenario', PROTOCOLS);
  const wanted = [
    ...scenario.subject.invariants.map(({ name }) => name),
    ...CONSISTENCIES,
    ...Object.keys(scenario.declared),
  ];
  return run.model.data.head.properties
    .map(({ name }) => name)
    .filter((name) => wanted.includes(name));
}

function listMessagesBefore({ run: { model } }, timeUs: number): string[] {
  const { kind } = model.data.rows;
  return [...kind.keys()]
    .filter((row) => kind[row] === Kind.DELIVER && model.timeUs(row) < timeUs)
    .map((row) => `${model.timeUs(row)} ${model.messageType(row)}`);
}

export function expectSoundActions({ name, file }): void {
  const random = new RandomStream(name, 'test/playground/actions');
  let scenario = open({ name, text: readFileSync(file, 'utf8') });
  for (let count = 0; count < 4; count += 1) {
    const { next, pastUs } = actRandomly(scenario, random);
    expect(listChecks(next)).toEqual(expect.arrayContaining(listChecks(scenario)));
    expect(listMessagesBefore(next, pastUs)).toEqual(listMessagesBefore(scenario, pastUs));
    scenario = next;
  }
  const saved = compileScenario(JOBS.format(scenario.document), 'saved.yaml', PROTOCOLS);
  expect(runScenario(saved, { seed: saved.defaultSeed }).hash).toBe(
    scenario.run.model.data.head.hash,
  );
}

export function expectKeptChecks(name: string): void {
  const before = openBundled(name);
  const unchanged = act(before, 0, (edit) => edit);
  const { title, claim } = getHead(before);
  expect(getHead(unchanged)).toMatchObject({ title, claim, outcome: 'failed' });
  expect(unchanged.run.model.endUs).toBeGreaterThanOrEqual(before.run.model.endUs);
  const violations = listVerdicts(before).filter((one) => one.endsWith(' violated'));
  expect(listVerdicts(unchanged)).toEqual(expect.arrayContaining(violations));
  const listChecked = (scenario): string[] =>
    listVerdicts(scenario).map((one) => one.split(' ')[0]!);
  // An action lets the faults miss, because it may take their target away.
  const checked = listChecked(before).filter((name) => name !== FAULTS_TOOK_EFFECT);
  expect(listChecked(unchanged)).toEqual(expect.arrayContaining(checked));
}
