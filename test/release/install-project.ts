import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';

import { requireBuild } from '../e2e/cli.ts';

const ROOT = join(import.meta.dirname, '../..');
/** The ways to install, from the guide. */
export const [PACKED, GIT_URL, CHECKOUT] = /```sh\n([^]*?)\n```/
  .exec(readFileSync(join(ROOT, 'docs/guides/install.md'), 'utf8'))![1]!
  .split('\n');

/** Creates an empty project, beside which a test puts `../splitbrain`, and returns its folder. */
export function createProject(): string {
  requireBuild();
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-install-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'project'));
  writeFileSync(join(folder, 'project/package.json'), '{ "scripts": { "test": "node --test" } }');
  return join(folder, 'project');
}

export function run(project: string, line: string): string {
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
    cwd: project,
    env,
    encoding: 'utf8',
  });
  expect(status, `${line}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

export function expectOnlySplitbrain(project: string): void {
  expect(readdirSync(join(project, 'node_modules')).filter((name) => !/^[.@]/.test(name))).toEqual([
    'splitbrain',
  ]);
  expect(JSON.parse(run(project, 'npx --no -- splitbrain run showcase --json')).runs).toHaveLength(
    1,
  );
  run(project, `node --input-type=module -e "import { simulate } from 'splitbrain'"`);
  for (const dist of ['dist', 'dist/commonjs'])
    expect(readdirSync(join(project, 'node_modules/splitbrain', dist))).toContain('index.d.ts');
}
