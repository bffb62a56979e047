import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { fieldsOf, flagsOf, verdictsOf } from '../../tools/compat/surface.mjs';
import { findCorrection, listDifferences } from './changed-results.ts';
import { CliProcess } from '../e2e/cli-process.ts';
import { cliIn, requireBuild, withoutThreads, type CliResult } from '../e2e/cli.ts';
import {
  listStoredRuns,
  readPacked,
  readPrograms,
  readRecorded,
  RELEASES,
  createProject,
} from '../../tools/compat/records.mjs';

interface CommandLine {
  readonly flags: Readonly<Record<string, readonly string[]>>;
  readonly json: readonly {
    readonly args: readonly string[];
    readonly fields: Readonly<Record<string, string>>;
  }[];
}

/** Exit codes from this one up mean invalid input or an internal error. */
const MIN_ERROR_EXIT_CODE = 64;

/** These commands read the stored files, so they run for each release. */
const STORED = /^(?:replay|check|merge|corpus (?:list|verify))\b/;

/** These commands load a user's modules or services, which a process keeps. */
const LOADS_MODULES = /with-servers|lobby|runs.(?:my|own)-|adapters|\.sim\.| examples/;

/** These are short, so starting their threads would take most of their time. */
const STARTS_THREADS = /^(?:fuzz|shrink|corpus|zoo) /;

/** The fields that each command printed. The other commands run once for all releases. */
const printedFields = new Map<string, Record<string, string>>();

requireBuild();

describe.each(RELEASES)('files stored by %s', (release) => {
  const folder = createProject(release);
  const recorded = readRecorded(release, 'verdicts.json');
  const child = new CliProcess();
  afterAll(async () => {
    await child.restart();
    rmSync(folder, { recursive: true });
  });
  const cli = async (args: readonly string[]): Promise<CliResult> => {
    const start = args.slice(0, 2).join(' ');
    const loadsModules =
      LOADS_MODULES.test(start) ||
      (args[0] === 'corpus' && existsSync(join(folder, 'corpus/lobby.yaml')));
    const { code, stdout, stderr } = loadsModules
      ? await child.run({ folder }, args)
      : await cliIn(folder, args, STARTS_THREADS.test(start) ? { run: withoutThreads } : {});
    if (code === null || code >= MIN_ERROR_EXIT_CODE)
      throw new Error(`splitbrain ${args.join(' ')} ended with ${code}: ${stderr}`);
    return { code, stdout, stderr };
  };

  /** Runs a command, and compares its exit code and verdicts with those of the release. */
  const expectSameResult = async (command: string) => {
    const { code, stdout } = await cli([...command.split(' '), '--json']);
    const output = JSON.parse(stdout);
    const now = { exitCode: code, verdicts: verdictsOf(output) };
    expect(listDifferences(recorded[command], now)).toEqual(findCorrection(release, command));
    printedFields.set(`${release} ${command} --json`, withoutData(fieldsOf(output)));
    return output;
  };

  it.each(Object.keys(recorded).filter((command) => /^(?:check |run \.splitbrain)/.test(command)))(
    'gives the same verdict for %s',
    expectSameResult,
  );

  it.each(listStoredRuns(folder))('replays %s with its seed, faults and verdicts', async (run) => {
    const [now] = (await expectSameResult(`replay ${run}`)).runs;
    const before = JSON.parse(readFileSync(join(folder, run, 'run.json'), 'utf8'));
    expect(now.seed).toBe(before.seed);
    expect(now.faults.map(({ id }) => id)).toEqual(before.run.faults.map(({ id }) => id));
  });

  it('finds the last failed run', async () => {
    expect((await cli(['show', 'last-failed', '--story', '--no-color'])).stdout).toContain('n1');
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

  it.each(Object.entries(readPrograms(release).scenarios))('runs %s', async (file, names) => {
    const { runs } = await expectSameResult(`run ${file} --no-files`);
    const checked = runs.filter(({ properties }) => properties.some(({ judged }) => judged));
    expect(checked.map(({ scenario }) => scenario)).toEqual(names);
  });

  const { flags, json } = readPacked<CommandLine>(release, 'command-line');

  it('accepts every option of every command', async () => {
    const now = flagsOf((await cli(['completion', 'fish'])).stdout);
    const gone = Object.entries(flags).flatMap(([command, names]) =>
      names.filter((name) => now[command]?.includes(name) !== true).map((f) => `${command} ${f}`),
    );
    expect(gone).toEqual([]);
  });

  const hasAccepted = existsSync(join(folder, 'accepted.yaml'));
  if (hasAccepted)
    it('still accepts the failures that --accept saved', async () => {
      const args = 'fuzz accepted.yaml --seeds 1..6 -j 0 --no-state --known corpus --json';
      const { code, stdout } = await cli(args.split(' '));
      expect(code).toBe(0);
      expect(JSON.parse(stdout).known).not.toEqual([]);
    });

  it.each(json)('prints every field that a program may read: $args', async ({ args, fields }) => {
    const key = [STORED.test(args.join(' ')) ? release : '', ...args].join(' ');
    const now =
      printedFields.get(key) ?? withoutData(fieldsOf(JSON.parse((await cli(args)).stdout)));
    printedFields.set(key, now);
    const lost = Object.entries(withoutData(fields)).filter(([path, types]) => {
      const kinds = now[path]?.split('|');
      // A field that was null in every sample must still exist, but its other type is unknown.
      if (types === 'null') return kinds === undefined;
      return !types.split('|').some((type) => kinds?.includes(type));
    });
    expect(lost).toEqual([]);
  });
});

/**
 * Leaves out the keys that change with the runs: numeric ones, as in `tally.pairs`, the settings
 * and words that a shrunk scenario happens to need, and a source line, which is null if no node
 * code ran.
 */
function withoutData(fields: Readonly<Record<string, string>>): Record<string, string> {
  const isData =
    /\.\d+$|document\.(?:disk|network|script|topology\.|faults\[\]\.)|twin\.source$|text\.words/;
  return Object.fromEntries(Object.entries(fields).filter(([path]) => !isData.test(path)));
}
