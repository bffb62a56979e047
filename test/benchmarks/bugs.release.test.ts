import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';

import { BENCHMARKS, readBug } from '../../benchmarks/runner/bugs.mjs';
import { readCpuSeconds } from '../../benchmarks/runner/cpu-time.mjs';
import { findBug, findBugAgain, measureExplanation } from '../../benchmarks/runner/measure.mjs';
import { prepareProject } from '../../benchmarks/runner/project.mjs';
import { requireBuild } from '../e2e/cli.ts';

describe.skipIf(process.platform !== 'linux')('the bug benchmark', () => {
  let cache: string;
  beforeAll(() => {
    requireBuild();
    // The release check hides these from other tests, but npm may need them to reach the registry.
    const certificates = process.env['SPLITBRAIN_TEST_CA_CERTS'];
    if (certificates) vi.stubEnv('NODE_EXTRA_CA_CERTS', certificates);
    cache = mkdtempSync(join(tmpdir(), 'bench-cache-'));
  });
  afterAll(() => {
    vi.unstubAllEnvs();
    rmSync(cache, { recursive: true });
  });

  it('finds a bug with auto, and measures its explanation again', () => {
    const bugs = ['ioredis-2193'];
    const file = join(cache, 'results.json');
    const options = [
      '--profiles',
      'auto',
      '--fixed-runs',
      '1',
      '--jobs',
      '1',
      '--cache',
      cache,
      '--json',
      file,
    ];
    const main = join(BENCHMARKS, 'runner', 'main.mjs');
    const { status, stdout, stderr } = spawnSync(process.execPath, [main, ...bugs, ...options], {
      encoding: 'utf8',
    });
    expect(status, stdout + stderr).toBe(0);
    const { summary, results } = JSON.parse(readFileSync(file, 'utf8'));
    expect(summary, stdout).toMatchObject([
      { bugs: bugs.length, found: bugs.length, untracedBuckets: 0 },
    ]);
    for (const { found, fixed } of results) {
      expect(found.cpuSeconds).toBeGreaterThan(0);
      expect(fixed.runs).toBe(1);
    }

    expect(results.at(-1).explanation.diagramLines).toBeGreaterThan(1);
    expect(results.at(-1).explanation.sentences).not.toEqual([]);
    const again = join(cache, 'again.json');
    const remeasure = ['ioredis-2193', '--explanations', file, '--cache', cache, '--json', again];
    expect(spawnSync(process.execPath, [main, ...remeasure]).status).toBe(0);
    expect(JSON.parse(readFileSync(again, 'utf8')).results).toEqual([results.at(-1)]);
  });

  it('does not measure the explanation of a run that no longer fails', async () => {
    const bug = readBug('ioredis-2193');
    const buggy = await prepareProject(bug, 'buggy', cache);
    expect(await measureExplanation(bug, { buggy }, 'none', { run: '1' })).toMatchObject({
      isStale: true,
      hasDecisiveCall: false,
    });
  });

  it('does not count a failure that the fixed version shows too', async () => {
    const bug = readBug('ioredis-2193');
    const buggy = await prepareProject(bug, 'buggy', cache);
    expect(await findBug(bug, { buggy, fixed: buggy }, 'schedule', 1)).toEqual({
      found: null,
      rejectedRuns: ['1'],
    });
  });

  it('finds a known bug again only by its own property', async () => {
    const bug = readBug('ioredis-2193');
    const projects = { buggy: await prepareProject(bug, 'buggy', cache), fixed: null };
    const find = (property) => findBugAgain(bug, projects, 'schedule', 1, { property, run: '2' });
    expect(await find('no-hung-requests')).toBe('2');
    expect(await find('another')).toBeNull();
  });

  it('counts the CPU time of child processes', async () => {
    const program =
      'while (process.cpuUsage().user < 300_000); console.log(); process.stdin.resume();';
    const shell = spawn('sh', ['-c', '"$0" -e "$1"; true', process.execPath, program]);
    await once(shell.stdout, 'data');
    const seconds = readCpuSeconds(shell.pid);
    shell.stdin.end();
    expect(seconds).toBeGreaterThan(0.25);
  });
});
