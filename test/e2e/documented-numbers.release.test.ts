import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';

import { Workshop } from './cli.ts';

const DOCS = join(import.meta.dirname, '../../docs');
const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

type Metrics = Readonly<Record<string, number>>;
interface Run {
  readonly scenario: string;
  readonly figures: Metrics;
}

const seconds = (us: number | undefined, digits: number): string => (us! / 1e6).toFixed(digits);

/** The sentences of the docs that quote a metric, built from the metrics of a real run. */
const QUOTES: readonly (readonly [
  page: string,
  scenario: string,
  words: (figures: Metrics) => string,
])[] = [
  [
    'protocols/transactions',
    '2pc-coordinator-crash-in-window',
    inDoubt('participants are in doubt for ', 1),
  ],
  ['protocols/transactions', 'paxos-commit-coordinator-crash', inDoubt('decides in ', 2)],
];

function inDoubt(format: string, digits: number) {
  return (figures: Metrics) => `${format}${seconds(figures['in-doubt-max'], digits)} s`;
}

const textOf = (page: string): string =>
  readFileSync(join(DOCS, `${page}.md`), 'utf8').replaceAll(/\s+/g, ' ');

it('numbers in the docs match the metrics of their scenarios', async () => {
  const names = QUOTES.map(([, scenario]) => scenario);
  const { stdout } = await workshop.cli(['run', '--json', '--no-files', ...names]);
  const { runs } = JSON.parse(stdout) as { readonly runs: readonly Run[] };
  const metricsByScenario = new Map(runs.map(({ scenario, figures }) => [scenario, figures]));
  const missing = QUOTES.flatMap(([page, scenario, format]) => {
    const quote = format(metricsByScenario.get(scenario)!);
    return textOf(page).includes(quote) ? [] : [`${page}.md should say of ${scenario}: ${quote}`];
  });
  expect(missing).toEqual([]);
});

it('healing only a quorum finds a leader that waits for all servers', async () => {
  const failedOf = async (heal: string): Promise<number> => {
    const sets = ['bug=commit-needs-everyone', `liveness.heal=${heal}`].flatMap((set) => [
      '--set',
      set,
    ]);
    const { stdout } = await workshop.cli(
      ['fuzz', 'quorum-core', '--seeds', '20', ...sets].concat(
        '--no-state',
        '--no-files',
        '--no-shrink',
        '--json',
      ),
    );
    return (JSON.parse(stdout) as { readonly failed: number }).failed;
  };
  expect(await failedOf('all')).toBe(0);
  expect(await failedOf('quorum-core')).toBeGreaterThan(0);
  expect(textOf('reference/liveness')).toContain(
    'fuzz quorum-core --set bug=commit-needs-everyone --seeds 20` fails',
  );
});
