import { expect, test } from 'vitest';

import { LEVELS, toConsistency } from '../../../src/page/model/orders/levels.ts';
import { PrefixVerdicts } from '../../../src/page/model/orders/prefix-verdicts.ts';
import { findRowAt } from '../../../src/page/model/moment.ts';
import { readHistoryState } from '../../../src/page/pictures/history/history-model.ts';
import { listPictures } from '../../../src/page/pictures/list-pictures.ts';
import { readTier } from '../../../src/page/pictures/load/tier-model.ts';
import { readPoints, Traffic } from '../../../src/page/pictures/load/traffic.ts';
import { readReplicas } from '../../../src/page/pictures/replicas/replica-model.ts';
import { compileSource, PROTOCOLS, runScenario } from '../../../src/scenario/index.ts';
import { Kind } from '../../../src/sim/index.ts';
import { applyRandomActions, openBundled } from './random-actions.ts';
import { findCursorAt } from '../../../src/page/model/cursor.ts';

/** Runs a scenario again without the probes of the page, to get at its monitor. */
function rerun({ document }) {
  const { scenario } = compileSource(document, 'scenario', PROTOCOLS);
  return runScenario(scenario, { seed: scenario.defaultSeed });
}

test.each(['causal-answer-first', 'async-replica-stale'])(
  'the ladder and the replicas of %s agree with the run after random actions',
  (name) => {
    let compared = 0;
    for (const { run } of applyRandomActions(name, 1, 5)) {
      const { model } = run;
      const { head, rows } = model.data;
      const { verdicts } = readHistoryState(
        head,
        new PrefixVerdicts(head.operations, head.model),
        findCursorAt(model, model.endUs),
      );
      for (const level of LEVELS) {
        const property = head.properties.find((other) => other.name === toConsistency(level));
        if (property !== undefined && property.notJudged === undefined)
          expect(verdicts.get(level).verdict, level).toBe(property.verdict);
      }
      for (const read of head.operations.filter(
        ({ f, status }) => f === 'read' && status === 'ok',
      )) {
        const response = rows.cause[model.findEventStart(read.completeRow)];
        expect(rows.kind[response]).toBe(Kind.SEND);
        const { values } = readReplicas(run, findCursorAt(model, model.timeUs(response)))[
          rows.node[response]
        ];
        expect(values[read.key] ?? null).toEqual(read.output);
        compared += 1;
      }
      expect(listPictures({ run, runs: [run], topics: [] }).map(({ kind }) => kind)).toEqual([
        'state',
        'history',
      ]);
    }
    expect(compared).toBeGreaterThan(0);
  },
);

test.each(['page-cache', 'sessions-shared'])(
  'the counts of %s agree with the monitor after random actions',
  (name) => {
    for (const scenario of applyRandomActions(name, 1, 4)) {
      const { run } = scenario;
      const { hash, system } = run.model.data.head;
      const result = rerun(scenario);
      expect(hash).toBe(result.hash);
      for (const metric of ['data-reads', 'computations'])
        expect(readPoints(system.samples[metric], Infinity)).toBe(
          result.world.monitor.measure()[metric],
        );
      expect(listPictures({ run, runs: [run], topics: [] })[0].kind).toBe('load');
    }
  },
);

const getFirstField = ({ model, states }, name: string, timeUs: number) =>
  Object.entries(states.at(model.names.indexOf(name), findRowAt(model, timeUs)).fields)[0];

test('an open breaker comes first on its card, and blocks its arrow', () => {
  const { run } = openBundled('cascade-with-breaker');
  const [shop] = run.model.data.head.system.tiers;
  const traffic = new Traffic(run.model);
  expect(getFirstField(run, 'shop', 8e6)).toEqual(['breaker', 'open (stock)']);
  expect(
    [4e6, 8e6, 29e6].map(
      (timeUs) => readTier(run, traffic, shop, findCursorAt(run.model, timeUs)).blocked,
    ),
  ).toEqual([[], ['stock'], []]);
});
