import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';

import { matchMessage } from '../message.ts';
import { PROJECT } from '../services/campaign/changed-project.ts';
import { commit, git, NEEDS_GIT, writeFiles } from '../support/git.ts';
import { cliIn, Workshop } from './cli.ts';

describe('fuzz --changed', NEEDS_GIT, () => {
  const shop = new Workshop();
  const app = () => shop.path('my app');
  const env = { CI: '', GITHUB_ACTIONS: '', GITHUB_BASE_REF: 'main' };
  const run = (line: string, more = {}) =>
    cliIn(app(), line.trim().split(' '), { env: { ...env, ...more } });
  const fuzz = (line: string, more = {}) => run(`fuzz --changed --no-shrink -j 0 ${line}`, more);
  const edit = (file: keyof typeof PROJECT) => {
    writeFiles(app(), { [file]: `${PROJECT[file]}\n` });
    return shop.reload();
  };

  beforeAll(() => {
    git(shop.folder, 'init');
    writeFiles(app(), PROJECT);
    mkdirSync(shop.path('node_modules'));
    symlinkSync(join(import.meta.dirname, '../..'), shop.path('node_modules/splitbrain'));
    const base = commit(shop.folder, { '.gitignore': 'dist\nnode_modules\n' });
    git(shop.folder, 'update-ref', 'refs/remotes/origin/main', base);
  });
  afterEach(() => {
    git(shop.folder, 'restore', '.');
  });
  afterAll(() => {
    shop.remove();
  });

  it('finds a bug in changed code with any workers and shards, and names the run', async () => {
    await edit('enqueue.mjs');
    const { code, stdout } = await fuzz('--seeds 6 --workers 1 --json');
    expect(code).toBe(1);
    for (const index of [1, 2]) {
      const shard = await fuzz(`--seeds 6 --shard ${index}/2 --json`);
      writeFiles(app(), { [`shard-${index}.json`]: shard.stdout });
    }
    const whole = JSON.parse(stdout);
    const merged = JSON.parse((await run('merge shard-1.json shard-2.json --json')).stdout);
    const [{ runs, faultPoints, attributed }] = whole.changed.plans;
    expect(attributed).toEqual(['my app/enqueue.mjs']);
    expect(runs.length).toBeLessThan(faultPoints);
    expect(merged.changed.plans[0].runs).toEqual(runs);
    expect(merged.coverage.systematic).toEqual(whole.coverage.systematic);
    expect(merged.buckets).toEqual(whole.buckets);
    const [{ seed, hash }] = whole.buckets;
    const [replayed] = JSON.parse((await run(`run --seed ${seed} --json`)).stdout).runs;
    expect(replayed.hash).toBe(hash);
  });

  it('selects the whole plan for the simulation file, and says why', async () => {
    await edit('splitbrain.sim.mjs');
    const stdout = (await fuzz('--seeds 1')).stdout.replaceAll(/\n {4}(?=\S)/g, ' ');
    expect(stdout).toMatch(/ (\d+) of \1 fault points selected/);
    expect(stdout).toContain('my app/splitbrain.sim.mjs');
  });

  it('passes without a run if only documentation changed, also in shards', async () => {
    await edit('README.md');
    const summary = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: join(app(), 'summary.txt') };
    for (const index of [1, 2]) {
      const shard = await fuzz(`--shard ${index}/2 --junit junit.xml --json`, summary);
      expect(shard.code).toBe(0);
      writeFiles(app(), { [`shard-${index}.json`]: shard.stdout });
    }
    expect(readFileSync(summary.GITHUB_STEP_SUMMARY, 'utf8')).toContain('README');
    const { code, stdout } = await run('merge shard-1.json shard-2.json');
    expect(code).toBe(0);
    expect(stdout).toEqual(matchMessage('nothing', 'my app/README.md'));
  });

  it.each([
    ['--changed splitbrain.sim.mjs', 'fuzz splitbrain.sim.mjs --changed'],
    ['--changed nowhere', 'nowhere'],
    ['--changed --strategy random', '--strategy random'],
    ['--changed --strategy auto', '--strategy auto'],
    ['--changed --swarm', '--swarm'],
    ['--changed --seeds @seeds.txt', '@seeds.txt'],
    ['raft/default-faults --changed', 'default-faults'],
  ])('rejects %s', async (line, detail) => {
    const { code, stderr } = await run(`fuzz ${line}`);
    expect(code).toBe(64);
    expect(stderr).toEqual(matchMessage('--changed', detail));
  });
});
