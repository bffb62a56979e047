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
const ms = (us: number | undefined): string => String(Math.round(us! / 1_000));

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
  ['protocols/transactions', '2pc-uncertain-all-inquire', inDoubt('remain in doubt for ', 1)],
  ['protocols/transactions', '2pc-uncertain-all-cooperative', inDoubt('remain in doubt for ', 1)],
  ['protocols/transactions', '2pc-uncertain-all', inDoubt('they wait ', 1)],
  [
    'protocols/transactions',
    'mq-other-instance-answers',
    (figures) => `visible ${seconds(figures['window-max'], 1)} s after the commit`,
  ],
  [
    'protocols/transactions',
    'mq-replica-away-refuses',
    (figures) => `${figures['refused-without-replica']!} transfers are rejected`,
  ],
  [
    'protocols/transactions',
    'mq-replica-serves-readers',
    (figures) => `delivered after ${seconds(figures['window-max'], 1)} s`,
  ],
  [
    'protocols/transactions',
    'mq-ordered-blocks',
    (figures) => `delays others by ${seconds(figures['window-max'], 1)} s`,
  ],
  [
    'protocols/transactions',
    'mq-unordered-passes',
    (figures) => `\`mq-unordered-passes\`: ${ms(figures['window-max'])} ms`,
  ],
  [
    'protocols/transactions',
    'claim-xa-contended',
    (figures) =>
      `locked for ${ms(figures['lock-time-mean'])} ms per transaction: ${figures['committed']!} commits`,
  ],
  [
    'protocols/transactions',
    'claim-xa-uncontended',
    (figures) => `${figures['committed']!} commits on 40 rows`,
  ],
  [
    'protocols/transactions',
    'claim-tcc-not-isolated',
    (figures) => `${figures['torn-audits']!} of ${figures['audits']!} audits see a wrong total`,
  ],
  [
    'protocols/transactions',
    'claim-2pc-isolated',
    (figures) => `under XA, none of ${figures['audits']!}`,
  ],
  [
    'protocols/consensus',
    'consensus-with-a-leader',
    (figures) => `takes ${ms(figures['write-latency-median'])} ms with a leader`,
  ],
  [
    'protocols/consensus',
    'consensus-without-a-leader',
    (figures) => `and ${ms(figures['write-latency-median'])} ms without`,
  ],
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

it('explore visits as many states as the docs say', async () => {
  const statesOf = async (bounds: string): Promise<string> => {
    const args = ['explore', 'default-faults', '--servers', '3', '--bounds', bounds, '--json'];
    const { states } = JSON.parse((await workshop.cli(args)).stdout) as { readonly states: number };
    return states.toLocaleString('en');
  };
  const page = textOf('guides/search-strategies');
  const all = await statesOf('timeouts=1,requests=0');
  const alike = await statesOf('timeouts=1,requests=0,symmetry=1');
  expect(page).toContain(`from ${all} to ${alike}.`);
});
