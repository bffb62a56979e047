import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { fieldsOf, flagsOf } from '../../tools/compat/surface.mjs';
import { cliIn, requireBuild, type CliResult } from '../e2e/cli.ts';
import { recorded, RELEASES, workshopOf } from './release.ts';

interface CommandLine {
  readonly flags: Readonly<Record<string, readonly string[]>>;
  readonly json: readonly {
    readonly args: readonly string[];
    readonly fields: Readonly<Record<string, string>>;
  }[];
}

/** The exit codes from here on say that a file or an option was refused, or that we failed. */
const REFUSED = 64;

requireBuild();

describe.each(RELEASES)('what people stored with %s', (release) => {
  const folder = workshopOf(release);
  afterAll(() => {
    rmSync(folder, { recursive: true });
  });
  const cli = async (args: readonly string[]): Promise<CliResult> => {
    const { code, stdout, stderr } = await cliIn(folder, args);
    if (code === null || code >= REFUSED)
      throw new Error(`splitbrain ${args.join(' ')} ended with ${code}: ${stderr}`);
    return { code, stdout, stderr };
  };

  const runs = readdirSync(join(folder, '.splitbrain', 'runs'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .flatMap(({ name }) =>
      readdirSync(join(folder, '.splitbrain', 'runs', name)).map((id) =>
        join('.splitbrain', 'runs', name, id),
      ),
    );

  it.each(runs)('replays %s with the faults and operations that it had', async (run) => {
    const { stdout } = await cli(['replay', run, '--json']);
    const before = JSON.parse(readFileSync(join(folder, run, 'run.json'), 'utf8')) as {
      seed: string;
      run: { faults: { id: string }[] };
    };
    const [now] = (JSON.parse(stdout) as { runs: (typeof before.run & { seed: string })[] }).runs;
    expect(now!.seed).toBe(before.seed);
    expect(now!.faults.map(({ id }) => id)).toEqual(before.run.faults.map(({ id }) => id));
  });

  it('finds the last failed run', async () => {
    expect((await cli(['show', 'last-failed', '--story', '--no-color'])).stdout).toContain('n1');
  });

  it('adds up the shards of a campaign', async () => {
    const { stdout } = await cli(['merge', 'shard-1.json', 'shard-2.json', '--json']);
    expect((JSON.parse(stdout) as { tally: { runs: number } }).tally.runs).toBe(12);
  });

  it('goes on with a campaign', async () => {
    const { stdout } = await cli(
      'fuzz votes-twice.yaml --seeds 1..12 -j 0 --no-shrink --shard 1/2 --state campaign-1.jsonl --resume --json'.split(
        ' ',
      ),
    );
    expect((JSON.parse(stdout) as { tally: { runs: number } }).tally.runs).toBe(6);
  });

  it('finds the failures of a corpus again', async () => {
    const { entries } = JSON.parse((await cli(['corpus', 'verify', '--json'])).stdout) as {
      entries: { name: string; status: string }[];
    };
    expect(entries.map(({ name, status }) => `${name}: ${status}`)).toEqual([
      'answers-from-a-cache: still failing',
      'votes-twice: still failing',
    ]);
  });

  const { flags, json } = recorded<CommandLine>(release, 'command-line.json');

  it('knows every option of every command', async () => {
    const now = flagsOf((await cli(['completion', 'fish'])).stdout);
    const gone = Object.entries(flags).flatMap(([command, names]) =>
      names.filter((name) => now[command]?.includes(name) !== true).map((f) => `${command} ${f}`),
    );
    expect(gone).toEqual([]);
  });

  it.each(json)('prints every field that a program may read: $args', async ({ args, fields }) => {
    const now = fieldsOf(JSON.parse((await cli(args)).stdout));
    const lost = Object.entries(fields).filter(([path, types]) => {
      const kinds = now[path]?.split('|');
      return !types.split('|').some((type) => kinds?.includes(type));
    });
    expect(lost).toEqual([]);
  });
});
