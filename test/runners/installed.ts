import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { requireBuild } from '../e2e/cli.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const TOOLS = fileURLToPath(new URL('node_modules/', import.meta.url));

export interface Output {
  readonly code: number | null;
  readonly text: string;
}

const COMMANDS = {
  bun: 'bun/bin/bun.exe',
  jest: 'jest/bin/jest.js',
  splitbrain: 'splitbrain/bin/splitbrain.js',
  vitest: 'vitest/vitest.mjs',
};

/** Copies the files that `npm pack` would, in a fraction of its time. `test/release` runs that. */
export function copyPackage(target: string): void {
  const { files } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
    readonly files: readonly string[];
  };
  for (const path of ['package.json', ...files])
    cpSync(join(ROOT, path), join(target, path), { recursive: true });
}

/**
 * A temporary directory for test projects, with a copy of splitbrain, the test runners and the
 * compilers installed.
 */
export class Installed {
  readonly folder = mkdtempSync(join(tmpdir(), 'splitbrain-installed-'));

  constructor() {
    requireBuild();
    if (!existsSync(TOOLS)) throw new Error('run `npm run setup` first: it installs the runners');
    const modules = join(this.folder, 'node_modules');
    copyPackage(join(modules, 'splitbrain'));
    const link = (from: string, name: string): void => {
      symlinkSync(join(from, name), join(modules, name));
    };
    for (const name of readdirSync(TOOLS)) if (!name.startsWith('.')) link(TOOLS, name);
    link(join(ROOT, 'node_modules'), 'vitest');
    const commands = join(modules, '.bin');
    mkdirSync(commands);
    for (const [name, file] of Object.entries(COMMANDS))
      symlinkSync(join(modules, file), join(commands, name));
  }

  /** Creates a project with the given files and returns its directory. */
  project(name: string, files: Readonly<Record<string, string>>): string {
    const project = join(this.folder, name);
    mkdirSync(project);
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(dirname(join(project, file)), { recursive: true });
      writeFileSync(join(project, file), text);
    }
    return project;
  }

  /** Runs a shell command in a project, with the installed commands on the PATH. */
  run(project: string, line: string): Output {
    // These variables would make the inner test runner behave as a worker of the outer one.
    const inherited = Object.entries(process.env).filter(
      ([name]) => !/^(?:VITEST|NODE_TEST|FORCE_COLOR|NODE_ENV$|TEST$)/.test(name),
    );
    const path = `${join(this.folder, 'node_modules', '.bin')}:${process.env['PATH']!}`;
    const overrides = { CI: 'true', NO_COLOR: '1', npm_config_offline: 'true', PATH: path };
    const { status, stdout, stderr } = spawnSync('bash', ['--norc', '-c', line], {
      cwd: project,
      encoding: 'utf8',
      env: { ...Object.fromEntries(inherited), ...overrides },
    });
    return { code: status, text: stdout + stderr };
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
