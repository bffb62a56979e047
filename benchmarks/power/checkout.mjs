// Puts one bug at a time into a spare clone, and runs its tests.
import { execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** No file takes this long without a bug. */
const MAX_FILE_SECONDS = { quick: 45, long: 300 };
const CONFIG = 'benchmarks/power/vitest.config.mjs';
/** Only the ES modules get the bug. The rest of a build takes four times as long. */
const BUILD = `
  import { rmSync } from 'node:fs';
  import { buildEsModules } from './tools/build/code.mjs';
  import { hashInputs, recordBuild } from './tools/build/stamp.mjs';
  const root = process.cwd();
  rmSync('dist/chunks', { recursive: true, force: true });
  await buildEsModules(root);
  recordBuild(root, hashInputs(root), true);`;
const ROOT = join(import.meta.dirname, '../..');

export class Checkout {
  #root;

  constructor(root) {
    this.#root = root;
    if (root === ROOT || this.#run('git status --porcelain src') !== '')
      throw new Error(`${root} is this checkout, or has changes in src: pass a spare clone`);
    cpSync(join(ROOT, CONFIG), join(root, CONFIG));
  }

  /** The outcome `stale` means that the code of the bug has changed. */
  async tryBug(bug, tier) {
    const files = bug[tier].filter((file) => existsSync(join(this.#root, file)));
    if (files.length === 0) return { outcome: 'unreached' };
    try {
      this.#run('git apply -C1', bug.patch ?? this.#run(`git diff ${bug.fix} ${bug.fix}^ -- src`));
    } catch {
      return { outcome: 'stale' };
    }
    try {
      return this.#builds()
        ? await this.#runTests(files, MAX_FILE_SECONDS[tier])
        : { outcome: 'failed', file: 'the build' };
    } finally {
      this.#run('git checkout -- src && git clean -fd src');
    }
  }

  #builds() {
    try {
      this.#run('node --input-type=module', BUILD);
      return true;
    } catch {
      return false;
    }
  }

  async #runTests(files, maxFileSeconds) {
    const log = join(this.#root, 'node_modules/.cache/power.jsonl');
    writeFileSync(log, '');
    const readLog = () =>
      readFileSync(log, 'utf8')
        .split('\n')
        .slice(0, -1)
        .map((line) => JSON.parse(line));
    const child = spawn(
      process.execPath,
      ['node_modules/vitest/vitest.mjs', 'run', '--config', CONFIG],
      {
        cwd: this.#root,
        // A bug can keep a worker busy forever, so the whole group must be killed.
        detached: true,
        stdio: 'ignore',
        env: { ...process.env, SPLITBRAIN_POWER_JOB: JSON.stringify({ files, log }) },
      },
    );
    let endedCount = 0;
    const timer = setInterval(() => {
      if (readLog().length === endedCount) process.kill(-child.pid, 'SIGKILL');
      endedCount = readLog().length;
    }, maxFileSeconds * 1_000);
    const [code] = await once(child, 'exit');
    clearInterval(timer);
    if (code === 0) return { outcome: 'survived' };
    const ended = readLog();
    const { file = files[ended.length], test } = ended.find((one) => one.test !== undefined) ?? {};
    return { outcome: code === null ? 'hang' : 'failed', file, test };
  }

  #run(command, input) {
    return execSync(command, { cwd: this.#root, input, encoding: 'utf8', stdio: 'pipe' });
  }
}
