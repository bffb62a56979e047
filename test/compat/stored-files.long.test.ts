// Opens every stored file of every release, and runs each distinct shape once.
import { existsSync, globSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { verdictsOf } from '../../tools/compat/surface.mjs';
import { findCorrection, listDifferences } from './changed-results.ts';
import { cliIn, requireBuild, unloadUserCode, withoutThreads, type CliResult } from '../e2e/cli.ts';
import {
  DOCUMENTED_RELEASE,
  listStoredRuns,
  locateRecord,
  readRecorded,
  RELEASES,
  createProject,
} from '../../tools/compat/records.mjs';

/** Exit codes from this one up mean invalid input or an internal error. */
const MIN_ERROR_EXIT_CODE = 64;

/** These are short, so starting their threads would take most of their time. */
const STARTS_THREADS = /^(?:fuzz|shrink|corpus) /;

/** Lists the paths of the keys in a value, with the value of each `kind`. */
function listKeys(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => listKeys(item, path));
  // The keys of these are names, which the scenario is checked for when it opens.
  if (typeof value !== 'object' || value === null || /\.(?:config|mix|weights)$/.test(path))
    return [];
  return Object.entries(value).flatMap(([key, inner]) => [
    key === 'kind' ? `${path}.kind=${inner}` : `${path}.${key}`,
    ...listKeys(inner, `${path}.${key}`),
  ]);
}

/** Longer runs only start. */
const MAX_EVENTS = 1_200;

/** Selects the shortest run with each key, each kind of fault, and each outcome of each release. */
function selectRuns(): Set<string> {
  const runs = RELEASES.flatMap((release) =>
    globSync('runs/*/*', { cwd: join(locateRecord(release), 'files/dot-splitbrain') }).map(
      (run) => {
        const read = (file: string) => readRecorded(release, `files/dot-splitbrain/${run}/${file}`);
        const record = read('run.json');
        const shape = [
          `${release} ${record.outcome}`,
          ...Object.keys(record),
          ...listKeys(parse(record.scenarioText), 'scenario'),
          ...listKeys(read('schedule.json'), 'schedule'),
        ];
        return { name: `${release} .splitbrain/${run}`, events: record.run.events, shape };
      },
    ),
  );
  const ordered = runs
    .filter(({ events }) => events <= MAX_EVENTS)
    .toSorted((a, b) => a.events - b.events || a.name.localeCompare(b.name));
  const byKey = new Map(
    ordered.toReversed().flatMap(({ name, shape }) => shape.map((key) => [key, name])),
  );
  return new Set(byKey.values());
}

const SELECTED_RUNS = selectRuns();

/** By the command and the stored input, which many releases have in common. */
const results = new Map<string, CliResult>();

requireBuild();

describe.each(RELEASES)('files stored by %s', (release) => {
  const folder = createProject(release);
  const recorded = readRecorded(release, 'verdicts.json');
  afterAll(async () => {
    await unloadUserCode();
    rmSync(folder, { recursive: true });
  });
  const cli = async (args: readonly string[]): Promise<CliResult> => {
    // The modules of a user import the build.
    const loadsModules = args[0] === 'corpus' && existsSync(join(folder, 'corpus/lobby.yaml'));
    const options =
      STARTS_THREADS.test(args.join(' ')) && !loadsModules ? { run: withoutThreads } : {};
    const { code, stdout, stderr } = await cliIn(folder, args, options);
    if (code === null || code >= MIN_ERROR_EXIT_CODE)
      throw new Error(`splitbrain ${args.join(' ')} ended with ${code}: ${stderr}`);
    return { code, stdout, stderr };
  };

  /** Runs a command, and compares its exit code and verdicts with those of the release. */
  const expectSameResult = async (command: string, input = release) => {
    const key = command + input;
    if (!results.has(key)) results.set(key, await cli([...command.split(' '), '--json']));
    const { code, stdout } = results.get(key)!;
    const output = JSON.parse(stdout);
    const now = { exitCode: code, verdicts: verdictsOf(output) };
    expect(listDifferences(recorded[command], now)).toEqual(findCorrection(release, command));
    return output;
  };

  it.each(
    Object.keys(recorded).filter((command) =>
      /^(?:check |run (?:\.splitbrain|with-servers))/.test(command),
    ),
  )('gives the same verdict for %s', async (command) => {
    await expectSameResult(command, readFileSync(join(folder, command.split(' ')[1]!), 'utf8'));
  });

  it.each(listStoredRuns(folder))('replays %s with its seed and faults', async (run) => {
    const read = (file: string) => readFileSync(join(folder, run, file), 'utf8');
    const before = JSON.parse(read('run.json'));
    const [start] = JSON.parse(
      (await cli(['replay', run, '--original', '--until', '1', '--json'])).stdout,
    ).runs;
    expect(start.seed).toBe(before.seed);
    // The liveness phase may add faults, which the schedule does not have.
    const schedule = read('schedule.json');
    expect(start.faults.map(({ id }) => id)).toEqual(
      before.run.faults.map(({ id }) => id).filter((id) => schedule.includes(`"${id}"`)),
    );
    if (SELECTED_RUNS.has(`${release} ${run}`))
      await expectSameResult(`replay ${run}`, before.scenarioText + schedule);
  });

  it('finds the last failed run', async () => {
    expect((await cli(['show', 'last-failed', '--timeline', '--no-color'])).stdout).toContain('n1');
  });

  it('merges the shards of a campaign', async () => {
    expect((await expectSameResult('merge shard-1.json shard-2.json')).tally.runs).toBe(12);
  });

  it('resumes a campaign', async () => {
    const { stdout } = await cli(
      'fuzz votes-twice.yaml --seeds 1..12 -j 0 --no-shrink --shard 1/2 --state campaign-1.jsonl --resume --json'.split(
        ' ',
      ),
    );
    expect((JSON.parse(stdout) as { tally: { runs: number } }).tally.runs).toBe(6);
    writeFileSync(join(folder, 'resumed.json'), stdout);
    const merged = await cli(['merge', 'resumed.json', 'shard-2.json', '--json']);
    const { splitbrain } = readRecorded<{ splitbrain: string }>(release, 'files/shard-2.json');
    const isSameVersion = splitbrain === JSON.parse(stdout).splitbrain;
    for (const output of [stdout, merged.stdout])
      expect(JSON.parse(output).hasUnknownInputs).toBe(isSameVersion ? undefined : true);
    expect(JSON.parse(merged.stdout).tally.runs).toBe(12);
  });

  it('reproduces the failures of a corpus', async () => {
    const { entries } = await expectSameResult('corpus verify');
    const names = readdirSync(join(folder, 'corpus')).filter((file) => file.endsWith('.yaml'));
    expect(names).toContain('votes-twice.yaml');
    expect(entries.map(({ name, status }) => `${name}.yaml: ${status}`)).toEqual(
      names.map((name) => `${name}: still failing`),
    );
  });

  const hasAccepted = existsSync(join(folder, 'accepted.yaml'));
  if (hasAccepted)
    it('still accepts the failures that --accept saved', async () => {
      const args = 'fuzz accepted.yaml --seeds 1..6 -j 0 --no-state --known corpus --json';
      const { code, stdout } = await cli(args.split(' '));
      expect(code).toBe(0);
      expect(JSON.parse(stdout).known).not.toEqual([]);
    });
});

describe.each(['pct', 'guided'])('files that name the removed strategy %s', (strategy) => {
  const folder = createProject(DOCUMENTED_RELEASE);
  afterAll(() => {
    rmSync(folder, { recursive: true });
  });
  const edit = (file: string, change: (data: { origin?: object }) => object): void => {
    const path = join(folder, file);
    writeFileSync(path, JSON.stringify(change(JSON.parse(readFileSync(path, 'utf8')))));
  };
  const runJson = async (...args: string[]) =>
    JSON.parse((await cliIn(folder, [...args, '--json'])).stdout);

  it('merges the shards, and does not offer their seeds as random ones', async () => {
    const shards = ['shard-1.json', 'shard-2.json'];
    const { tally } = await runJson('merge', ...shards);
    for (const file of shards) edit(file, (result) => ({ ...result, strategy }));
    const merged = await runJson('merge', ...shards);
    expect(merged).toMatchObject({ strategy, tally });
    expect(merged.buckets[0].reproduce).toContain(`--strategy ${strategy}`);
  });

  it('replays a run from its folder', async () => {
    const run = '.splitbrain/runs/raft/b25fcd44-3';
    edit(`${run}/run.json`, (record) => ({ ...record, origin: { ...record.origin, strategy } }));
    expect((await runJson('replay', run)).runs[0].reproduce).toContain(`replay ${run}`);
  });
});
