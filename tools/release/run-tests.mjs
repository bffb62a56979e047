import { chmodSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';

import { PROGRAMS, runLogged } from './command.mjs';

const REPORTERS = ['--reporter=default', '--reporter=./test/support/ci-reporter.ts'];

/** Vitest exits with 0 even if it has skipped every test. */
export function getStatus(hasSucceeded, files) {
  if (!hasSucceeded || files.length === 0) return 'failed';
  return files.some(({ passed }) => passed > 0) ? 'passed' : 'skipped';
}

/** Runs a command that ends with Vitest's arguments, and returns the result of a step. */
export async function runTestCommand(log, command, env = {}) {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'splitbrain-results-'));
  const results = join(folder.path, 'files.json');
  writeFileSync(results, '[]');
  // The quick tests run as another user.
  chmodSync(folder.path, 0o711);
  chmodSync(results, 0o666);
  const hasSucceeded = await runLogged(log, [...command, ...REPORTERS], {
    SPLITBRAIN_TEST_RESULTS: results,
    // Node.js would read these certificates each time it starts. Few tests download packages.
    NODE_EXTRA_CA_CERTS: undefined,
    SPLITBRAIN_TEST_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS,
    ...env,
  }).then(
    () => true,
    () => false,
  );
  const files = JSON.parse(readFileSync(results, 'utf8'));
  writeFileSync(`${log}.json`, JSON.stringify(files));
  return { status: getStatus(hasSucceeded, files), files };
}

export function runVitest(log, args, { node = process.execPath, env } = {}) {
  const vitest = [node, 'node_modules/vitest/vitest.mjs', 'run', '--config', 'test/all.config.ts'];
  return runTestCommand(log, [...vitest, ...args], {
    // `.ci/install-go` installs these.
    PATH: [dirname(node), process.env.PATH, join(PROGRAMS, 'go/bin')].join(delimiter),
    GOCACHE: join(PROGRAMS, 'go-cache'),
    SPLITBRAIN_TEST_GOPATH: join(PROGRAMS, 'go-libraries/usr/share/gocode'),
    ...env,
  });
}
