// The ways to run a subject. Each returns its outcome, and the verdicts if it shows them.
import { createRequire } from 'node:module';

import { createProject, writeReport } from './project.ts';

export const workshop = createProject();

const load = createRequire(workshop.path('index.js'));
export const subjects = load('./subjects.mjs');
const library = load('splitbrain');

export interface Answer {
  readonly outcome: string;
  readonly verdicts?: Record<string, string>;
}

const OUTCOMES = ['passed', 'failed', 'inconclusive'];

const listVerdicts = (properties) =>
  Object.fromEntries(
    properties
      // These are the assertions of a test's body, which has none here.
      .filter(({ name }) => name !== 'expectations')
      .map(({ name, verdict, notJudged }) => [name, notJudged ? 'not judged' : verdict]),
  );

async function runCommand(...args: string[]): Promise<Answer & { json }> {
  const { code, stdout, stderr } = await workshop.cli([...args, '--json']);
  return { outcome: OUTCOMES[code!] ?? stderr, json: JSON.parse(stdout || '{}') };
}

export async function run(...args: string[]): Promise<Answer> {
  const { outcome, json } = await runCommand(...args);
  return { outcome, verdicts: listVerdicts(json.runs?.[0].properties ?? []) };
}

export async function report(...args: string[]): Promise<Answer> {
  const { outcome, properties } = (await writeReport(workshop, ...args)).runs[0]!.head;
  return { outcome, verdicts: listVerdicts(properties) };
}

/** Reports the campaign that {@link fuzz} ran last. */
export async function reportCampaign(): Promise<Answer> {
  const { verdict } = (await writeReport(workshop, 'fuzz.json')).campaign!;
  return { outcome: verdict === 'violated' ? 'failed' : verdict };
}

export async function fuzz(...args: string[]): Promise<Answer> {
  const options = ['--seeds', '1', '--strategy', 'random', '-j', '0', '--no-shrink'];
  const { outcome, json } = await runCommand('fuzz', ...args, ...options);
  workshop.write('fuzz.json', JSON.stringify(json));
  const rows = Object.entries(json.tally?.verdicts ?? {}).map(([key, counts]) => ({
    name: key.slice(key.indexOf('/') + 1),
    verdict: counts.notJudged ? 'not judged' : Object.keys(counts!)[0],
  }));
  return { outcome, verdicts: listVerdicts(rows) };
}

/** Only a failure can be saved, so all other outcomes give false. */
export async function addToCorpus(name: string, file: string): Promise<boolean> {
  const options = ['--seed', '1', '--dir', `corpus-${name}`, '--name', name];
  return (await workshop.cli(['corpus', 'add', file, ...options])).code === 0;
}

export async function simulate(options: object): Promise<Answer> {
  try {
    const { outcome, properties } = library.evaluate(await library.simulateAsync(options));
    return { outcome, verdicts: listVerdicts(properties) };
  } catch (error) {
    return { outcome: String(error) };
  }
}

/** Runs the tests that `declare` registers. */
async function runTests(declare: (runner: object) => void): Promise<Answer> {
  const bodies: (() => Promise<void>)[] = [];
  const home = process.cwd();
  process.chdir(workshop.folder);
  try {
    declare({ register: (_name, body) => bodies.push(body), rerun: () => 'rerun' });
    for (const body of bodies) await body();
    return { outcome: bodies.length === 1 ? 'passed' : `${bodies.length} tests` };
  } catch ({ message }) {
    const isOpen = /^(?:\? |inconclusive)/.test(message);
    return { outcome: isOpen ? 'inconclusive' : /^(?:✗|NOT )/.test(message) ? 'failed' : message };
  } finally {
    process.chdir(home);
  }
}

const ONE_SEED = { seeds: ['1'], freshSeeds: 0, shrink: false };

export async function simTest(name: string, options: object): Promise<Answer> {
  let verdicts;
  const body = async (sim) => {
    try {
      await sim.run();
    } finally {
      // A failing seed runs again to be explained.
      verdicts ??= listVerdicts(library.evaluate(sim.result).properties);
    }
  };
  const answer = await runTests((runner) =>
    library.simTestWith(runner)(
      name,
      { ...options, ...ONE_SEED },
      'adapter' in options ? undefined : body,
    ),
  );
  return { ...answer, ...(verdicts && { verdicts }) };
}

export function campaign(path: string, options: object = ONE_SEED): Promise<Answer> {
  return runTests((runner) => library.campaignWith(runner)('test', workshop.path(path), options));
}
