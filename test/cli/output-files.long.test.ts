import { mkdirSync, readdirSync, readFileSync } from 'node:fs';

import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';

import { EXPORT_FORMATS } from '../../src/report/index.ts';
import { withoutThreads, Workshop } from '../e2e/cli.ts';

const SOUND = 'protocol: raft\nduration: 200ms\nworkload: default\n';
const FUZZ = 'fuzz sound.yaml --seeds 1 -j 0';
const BUGGY = 'fuzz default-faults -j 0 --set bug=half-is-enough';
const SHRINK = 'shrink showcase --runs 1';

let shop: Workshop;
const cli = (line: string, where = shop) => where.cli(line.split(' '));
const read = (name: string): string => readFileSync(shop.path(name), 'utf8');
const list = (where: Workshop): string[] =>
  readdirSync(where.path('.'), { recursive: true, encoding: 'utf8' }).sort();

beforeAll(async () => {
  shop = new Workshop(withoutThreads);
  shop.write('sound.yaml', SOUND);
  shop.write('mine.yaml', SOUND);
  shop.write('mine.xml', '<?xml version="1.0"?>\n<testsuites name="vitest tests"></testsuites>\n');
  shop.write('mine.jsonl', '{"event":"login"}\n');
  shop.write('mine.csv', 'row,name\n');
  shop.write('yarn.lock', '# yarn lockfile v1\n');
  shop.write('killed.json', '');
  for (const page of ['index.html', 'result.html']) shop.write(page, '<!doctype html><p>mine');
  shop.write('result.json', (await cli(`${FUZZ} --json --jsonl events.jsonl`)).stdout);
  await cli(`${SHRINK} -o shrunk/small.yaml`);
  shop.write('edited.yaml', read('shrunk/small.yaml').replace('title: ', 'title: Mine, '));
  await cli('corpus add shrunk/small.yaml --name entry');
});
afterAll(() => {
  shop.remove();
});

it.each([
  [`${FUZZ} --junit mine.yaml`, 'mine.yaml'],
  [`${FUZZ} --junit mine.xml`, 'mine.xml'],
  [`${FUZZ} --junit events.jsonl`, 'events.jsonl'],
  [`${FUZZ} --jsonl mine.jsonl`, 'mine.jsonl'],
  [`${FUZZ} --state mine.jsonl`, 'mine.jsonl'],
  [`${FUZZ} --state yarn`, 'yarn.lock'],
  [`${FUZZ} --junit mine.yaml/x.xml`, 'mine.yaml'],
  [`${FUZZ} --jsonl events.jsonl --state ./events.jsonl`, 'events.jsonl'],
  [`${FUZZ} --known mine.yaml/corpus --accept`, 'mine.yaml'],
  ['merge result.json killed.json --junit killed.json', 'killed.json'],
  ['report sound.yaml -o index.html', 'index.html'],
  ['report result.json', 'result.html'],
  ['ui --export .', 'index.html'],
  ['export sound.yaml -f csv -o mine.csv', 'mine.csv'],
  [`${SHRINK} -o mine.yaml`, 'mine.yaml'],
  [`${SHRINK} -o corpus/entry.yaml`, 'corpus/entry.yaml'],
  ['shrink shrunk/small.yaml -o ./shrunk/small.yaml', 'shrunk/small.yaml'],
  ['shrink shrunk -o shrunk/small.yaml', 'shrunk/small.yaml'],
  [`${SHRINK} -o edited.yaml`, 'edited.yaml'],
  ['explore sound.yaml -o mine.yaml', 'mine.yaml'],
  ['mutants raft --state mine.jsonl', 'mine.jsonl'],
  ['corpus add showcase --dir . --name mine', 'mine.yaml'],
  ['corpus add shrunk/small.yaml --dir shrunk --name small', 'shrunk/small.yaml'],
])('`%s` is refused, and changes no file', async (line, file) => {
  const before = [read(file), list(shop)];
  const { code, stdout, stderr } = await cli(line);
  expect([code, stdout]).toEqual([64, '']);
  expect(stderr).toContain(file);
  expect([read(file), list(shop)]).toEqual(before);
});

it('keeps the earlier events if the campaign does not start', async () => {
  const before = read('events.jsonl');
  expect((await cli(`${FUZZ} --jsonl events.jsonl --state none --resume`)).code).toBe(64);
  expect(read('events.jsonl')).toBe(before);
});

it('changes only the expectation if a corpus entry is added again', async () => {
  const before = read('corpus/entry.yaml');
  expect((await cli('corpus add corpus/entry.yaml --name entry --expect violated')).code).toBe(0);
  expect(read('corpus/entry.yaml')).toBe(before);
});

it.each(['shrunk/small.yaml --name entry', 'shrunk/small.yaml --name entry --set title=Other'])(
  'keeps the comments of an entry in `corpus add %s`',
  async (line) => {
    const comment = `# ticket for ${line}`;
    shop.write('corpus/entry.yaml', `${read('corpus/entry.yaml')}${comment}\n`);
    expect((await cli(`corpus add ${line}`)).code).toBe(0);
    expect(read('corpus/entry.yaml').split(comment)).toHaveLength(2);
  },
);

it('gives a corpus entry another name than that of a scenario in its folder', async () => {
  mkdirSync(shop.path('own'));
  shop.write('own/showcase.yaml', SOUND);
  expect((await cli('corpus add showcase --dir own')).code).toBe(0);
  expect(read('own/showcase.yaml')).toBe(SOUND);
});

it.each([
  `${FUZZ} --junit again/junit.xml --jsonl again/events --state again/state`,
  'report sound.yaml -o again/report.html',
  'ui --export again/site',
  ...Object.keys(EXPORT_FORMATS).map((name) => `export showcase -f ${name} -o again/${name}`),
  ...['history', 'metrics', 'states', 'faults'].map(
    (table) => `export sound.yaml -f csv --table ${table} -o again/table.csv`,
  ),
])('`%s` replaces its own output', async (line) => {
  const { code } = await cli(line);
  expect(code).toBeLessThan(2);
  expect((await cli(line)).code).toBe(code);
});

it('appends to a redirected stdout, and refuses to replace it', () => {
  const run = (junit: string) => shop.shell(`$SPLITBRAIN merge result.json --junit ${junit} > log`);
  expect(run('/dev/stdout').code).toBe(0);
  expect(read('log')).toMatch(/^[^<][^]*<\/testsuites>\n$/);
  expect(run('log').code).toBe(64);
});

describe('--no-files', () => {
  function createProject(): Workshop {
    const project = new Workshop();
    onTestFinished(() => {
      project.remove();
    });
    return project;
  }

  it.each([
    ['run showcase --set topology.clients=3', 0],
    [`${BUGGY} --set topology.servers=2 --swarm --bail --shrink-runs 2 -v`, 1],
  ])('`%s` writes nothing', async (line, exitCode) => {
    const project = createProject();
    const before = list(project);
    const { code, stdout } = await cli(`${line} --no-files`, project);
    expect(code).toBe(exitCode);
    expect(stdout).not.toContain('.splitbrain');
    expect(list(project)).toEqual(before);
  });

  it('still writes the files that other options name', async () => {
    expect((await cli(`${FUZZ} --no-files --junit named.xml --state named.jsonl`)).code).toBe(0);
    expect([read('named.xml'), read('named.jsonl')]).not.toContain('');
  });
});

it('does not take the next option for a missing file name', async () => {
  expect(await cli(`${FUZZ} --junit --json`)).toMatchObject({ code: 64, stdout: '' });
  expect(list(shop)).not.toContain('--json');
});
