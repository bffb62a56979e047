import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ROOT } from './areas.mjs';

/**
 * Runs test files on the instrumented source in `overlay`. With a mutant, it stops at the first failure.
 * Returns a row for each file that ended.
 */
export async function runTests(files, overlay, { mutant, timeoutMs } = {}) {
  const log = join(overlay, 'log.jsonl');
  writeFileSync(log, '');
  const config = join(import.meta.dirname, 'vitest.config.mjs');
  const bail = mutant === undefined ? [] : ['--bail=1'];
  const child = spawn(
    process.execPath,
    ['node_modules/vitest/vitest.mjs', 'run', '--config', config, ...bail],
    {
      cwd: ROOT,
      // A mutant can keep a worker busy forever, so the whole group must be killed.
      detached: true,
      stdio: ['ignore', 'ignore', mutant === undefined ? 'inherit' : 'ignore'],
      env: {
        ...process.env,
        SPLITBRAIN_TEST_OVERLAY: overlay,
        SPLITBRAIN_MUTANT_JOB: JSON.stringify({ files, log }),
        SPLITBRAIN_MUTANT: mutant,
      },
    },
  );
  const kill = () => process.kill(-child.pid, 'SIGKILL');
  const interrupt = () => {
    kill();
    process.exit(130);
  };
  process.on('SIGINT', interrupt).on('SIGTERM', interrupt);
  const timer = timeoutMs && setTimeout(kill, timeoutMs);
  const [code] = await once(child, 'exit');
  clearTimeout(timer);
  process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  const lines = readFileSync(log, 'utf8').split('\n').slice(0, -1);
  return { code, rows: lines.map((line) => JSON.parse(line)) };
}
