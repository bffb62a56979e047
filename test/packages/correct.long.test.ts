import { expect, test } from 'vitest';

import {
  fuzzAndReport,
  WITHOUT_EXPERIMENTS,
  type Report as BaseReport,
} from '../renaming/verdicts.ts';

interface Report extends BaseReport {
  readonly coverage: {
    readonly routes: readonly { readonly route: string; readonly succeeded: number }[];
    readonly faults: Readonly<Record<string, { readonly effect: number }>>;
  };
  readonly properties: Readonly<Record<string, { holds?: number; notJudged?: number }>>;
}

const RUNS = 2;

// docs/results.md reports on all services of the folder. These cover a consumer,
// an open connection and work after the response.
test.for(['rabbitmq', 'websocket', 'background-job'])('%s raises no alarm', async (name) => {
  const scenario = `test/packages/correct.sim.js:${name}`;
  const search = ['--seeds', String(RUNS), ...WITHOUT_EXPERIMENTS];
  const report = (await fuzzAndReport(scenario, search)).report as Report;
  expect(report).toMatchObject({ buckets: [], reasons: [], verdict: 'passed', passed: RUNS });

  // A pass counts only if requests succeeded, faults had an effect and recovery was checked.
  const { routes, faults } = report.coverage;
  expect(routes.length).toBeGreaterThan(0);
  expect(routes.filter(({ succeeded }) => succeeded < RUNS / 2)).toEqual([]);
  expect(Object.values(faults).filter(({ effect }) => effect > 0).length).toBeGreaterThan(2);
  const { holds = 0, notJudged = 0 } = report.properties[`${name}/requests-recover`]!;
  expect(holds - notJudged).toBeGreaterThanOrEqual(RUNS / 2);
});
