import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { requireBuild } from '../e2e/cli.ts';
import { IS_FULL_RUN } from '../support/full-run.ts';

const ROOT = join(import.meta.dirname, '../..');
const [PACKED, GIT_URL, CHECKOUT] = /## Install[^]*?```sh\n([^]*?)\n```/
  .exec(readFileSync(join(ROOT, 'README.md'), 'utf8'))![1]!
  .split('\n');

let folder = '';
beforeEach(() => {
  requireBuild();
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-install-'));
  mkdirSync(join(folder, 'project'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

function run(line: string): string {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(?:VITEST|NODE_ENV$|npm_config_local_prefix$)/.test(name),
  );
  // `.ci/run` hides these certificates from other tests, but npm may need them.
  const certificates = process.env['SPLITBRAIN_TEST_CA_CERTS'];
  const env = {
    ...Object.fromEntries(inherited),
    ...(certificates && { NODE_EXTRA_CA_CERTS: certificates }),
    npm_config_audit: 'false',
    ROOT,
  };
  const { status, stdout, stderr } = spawnSync('bash', ['--norc', '-c', line], {
    cwd: join(folder, 'project'),
    env,
    encoding: 'utf8',
  });
  expect(status, `${line}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

function expectOnlySplitbrain(): void {
  expect(
    readdirSync(join(folder, 'project/node_modules')).filter((name) => !/^[.@]/.test(name)),
  ).toEqual(['splitbrain']);
  expect(JSON.parse(run('npx --no -- splitbrain run showcase --json')).runs).toHaveLength(1);
  run(`node --input-type=module -e "import { simulate } from 'splitbrain'"`);
  for (const dist of ['dist', 'dist/commonjs'])
    expect(readdirSync(join(folder, 'project/node_modules/splitbrain', dist))).toContain(
      'index.d.ts',
    );
}

// A clone has to be built, so only a full run makes one.
it.for(IS_FULL_RUN ? [PACKED, GIT_URL, CHECKOUT] : [PACKED, CHECKOUT])(
  'installs with %s',
  (line) => {
    run(`${IS_FULL_RUN ? 'git clone' : 'ln -s'} "$ROOT" ../splitbrain && npm init -y`);
    // This builds everything but the declarations.
    if (IS_FULL_RUN && line === CHECKOUT) run('cd ../splitbrain && npm ci');
    run(line!);
    expectOnlySplitbrain();
  },
);

it('installs with the commands that init prints', () => {
  run(`echo '{ "scripts": { "test": "node --test" } }' > package.json`);
  const printed = run('node "$ROOT/bin/splitbrain.js" init --example');
  for (const [, command] of printed.matchAll(/^ {2}(npm .*?) {3}/gm)) run(command!);
  expectOnlySplitbrain();
});
