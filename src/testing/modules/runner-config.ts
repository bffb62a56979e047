// Finds the settings of a test runner that change what a test file does. A configuration is
// searched as text, because evaluating it needs the runner. A match only ever refuses a file.

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

import { DISK, findSourceFile } from '../../services/runtime/index.ts';
import { listAncestors, readTextFile } from '../../util/index.ts';
import type { Runner } from './runner-declarations.ts';

interface ConfigFormat {
  readonly files?: RegExp;
  readonly manifestKey?: string;
  readonly keys: readonly string[];
  /** Matches a script in package.json that starts the runner. */
  readonly script: RegExp;
}

const FORMATS: Readonly<Record<Runner, ConfigFormat>> = {
  vitest: {
    files: /^vite(?:st)?\.(?:config|workspace)\./,
    keys: [
      'setupFiles',
      'globalSetup',
      'env',
      'define',
      'alias',
      'hooks',
      'mockReset',
      'restoreMocks',
    ],
    script: /\bvitest\b/,
  },
  '@jest/globals': {
    files: /^jest\.config\./,
    manifestKey: 'jest',
    keys: [
      'setupFiles',
      'setupFilesAfterEnv',
      'globalSetup',
      'globalTeardown',
      'globals',
      'moduleNameMapper',
      'automock',
      'fakeTimers',
    ],
    script: /\bjest\b/,
  },
  'node:test': { keys: [], script: /\s--test\b/ },
  'bun:test': { files: /^bunfig\.toml$/, keys: ['preload', 'define'], script: /\bbun test\b/ },
  mocha: {
    files: /^\.mocharc\./,
    manifestKey: 'mocha',
    keys: ['require', 'file'],
    script: /\bmocha\b/,
  },
};

const FILE_FLAG =
  /\s(-[rc]|--(?:config|import|require|file|preload|env-file|test-global-setup|setupFiles\w*))[ =]['"]?([^\s'"]+)/g;
const LOCAL_IMPORT = /(?:from|require\()\s*['"](\.[^'"]+)['"]/g;

/** Searches the folders from the test file's up to the root of its repository. */
export function listUnsupportedSettings(runner: Runner, testFile: string): string[] {
  const format = FORMATS[runner];
  const found: string[] = [];
  for (const folder of listAncestors(dirname(testFile))) {
    const hasManifest = existsSync(join(folder, 'package.json'));
    if (hasManifest) found.push(...searchManifest(format, join(folder, 'package.json')));
    if (hasManifest || folder === process.cwd())
      for (const name of readdirSync(folder))
        if (format.files?.test(name) === true)
          found.push(...searchConfig(format, join(folder, name)));
    if (existsSync(join(folder, '.git')) || (hasManifest && folder === process.cwd())) break;
  }
  return found;
}

function searchManifest(format: ConfigFormat, file: string): string[] {
  const manifest = JSON.parse(readTextFile(file)) as Record<
    string,
    Record<string, string> | undefined
  >;
  const settings = manifest[format.manifestKey ?? ''] ?? {};
  const flags = Object.values(manifest['scripts'] ?? {})
    .filter((script) => format.script.test(script))
    .flatMap((script) => [...script.matchAll(FILE_FLAG)])
    .flatMap(([, flag, value]) => {
      const named = findSourceFile(DISK, resolve(dirname(file), value!));
      if (named === null) return [];
      return flag === '-c' || flag === '--config'
        ? searchConfig(format, named)
        : [describeSetting(`${flag!} ${value!}`, file)];
    });
  return [
    ...format.keys.filter((key) => key in settings).map((key) => describeSetting(key, file)),
    ...flags,
  ];
}

function searchConfig({ keys }: ConfigFormat, entry: string): string[] {
  const files = new Set([entry]);
  const found: string[] = [];
  for (const file of files) {
    const text = readTextFile(file).replaceAll(/^\s*(?:\/\/|#).*/gm, '');
    for (const key of keys)
      if (new RegExp(`(?:^|[{,])\\s*['"]?${key}['"]?\\s*[:=,}]`, 'm').test(text))
        found.push(describeSetting(key, file));
    for (const [, path] of text.matchAll(LOCAL_IMPORT))
      files.add(findSourceFile(DISK, resolve(dirname(file), path!)) ?? entry);
  }
  return found;
}

function describeSetting(setting: string, file: string): string {
  return `\`${setting}\` in ${relative(process.cwd(), file)}`;
}
