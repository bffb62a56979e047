// Finds the settings of a test runner that change what a test file does. A configuration is
// searched as text, because evaluating it needs the runner. A match only ever refuses a file.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { parseEnv } from 'node:util';

import { DISK, findSourceFile } from '../../runtime/index.ts';
import { isInternalFile, listAncestors, readTextFile } from '../../../util/index.ts';
import type { Runner } from './runner-declarations.ts';

interface ConfigFormat {
  readonly files?: RegExp;
  readonly manifestKey?: string;
  readonly keys: readonly string[];
  /** Matches a script in package.json that starts the runner. */
  readonly script: RegExp;
  /** The subpath of splitbrain that has this runner's `simTest`. */
  readonly entry?: string;
  /** The runner loads the variables with this prefix from `.env` files. */
  readonly dotenvPrefix?: string;
}

const FORMATS: Readonly<Record<Runner, ConfigFormat>> = {
  vitest: {
    files: /^vite(?:st)?\.(?:config|workspace)\./,
    keys: [
      'setupFiles',
      'globalSetup',
      'env',
      'envDir',
      'envPrefix',
      'define',
      'alias',
      'hooks',
      'mockReset',
      'restoreMocks',
    ],
    script: /\bvitest\b/,
    entry: 'vitest',
    dotenvPrefix: 'VITE_',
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
    entry: 'jest',
  },
  'node:test': { keys: [], script: /\s--test\b/, entry: 'node-test' },
  'bun:test': {
    files: /^bunfig\.toml$/,
    keys: ['preload', 'define'],
    script: /\bbun test\b/,
    entry: 'bun',
    dotenvPrefix: '',
  },
  mocha: {
    files: /^\.mocharc\./,
    manifestKey: 'mocha',
    keys: ['require', 'file'],
    script: /\bmocha\b/,
  },
};

const FILE_FLAG =
  /\s(-[rc]|--(?:config|import|require|file|preload|env-file(?:-if-exists)?|test-global-setup|setupFiles\w*))[ =]['"]?([^\s'"]+)/g;
const LOCAL_IMPORT = /(?:from|import\(?|require\()\s*['"](\.[^'"]+)['"]/g;
const DOTENV_FILES = ['.env', '.env.local', '.env.test', '.env.test.local'];
/** The runner rewrites these in a test and in the files that it imports. */
const REWRITTEN = /\bimport\.meta\.(?:env|glob)\b/;
const ENVIRONMENT_COMMENT = /@(?:vitest|jest)-environment (?!node\b)\S+/;
/** Settings that matter only with some values, and code that changes the tests' variables. */
const CONFIG_CODE =
  /\b(?:testE|e)nvironment['"]?\s*:\s*['"](?!node['"])[^'"]+['"]|\bmode\s*:\s*['"](?!test['"])\w+['"]|\bprocess\.env(?:\.\w+|\[[^\]]+\])?\s*(?:\?\?|\|\|)?=(?!=)|\bObject\.assign\(process\.env|\bdotenv\b|\bloadEnvFile\b/g;

/** Finds the runner before the file is evaluated. Returns null if its source has no `simTest`. */
export function findRunner(file: string): Runner | null {
  if (findSourceFile(DISK, file) !== file) return null;
  const code = [...readSources(file).values()].join('\n');
  if (!code.includes('simTest')) return null;
  const runners = Object.keys(FORMATS) as Runner[];
  const imports = (specifier: string): boolean => new RegExp(`['"]${specifier}['"]`).test(code);
  return (
    runners.find((runner) => imports(`splitbrain/${FORMATS[runner].entry ?? runner}`)) ??
    runners.find(imports) ??
    (code.includes('simTestWith') ? 'mocha' : null)
  );
}

/** Searches the folders from the test file's up to the root of its repository. */
export function listUnsupportedSettings(runner: Runner, testFile: string): string[] {
  const format = FORMATS[runner];
  const sources = readSources(testFile);
  const words = new Set([...sources.values()].join('\n').match(/\w+/g));
  const found = [
    ...describeMatches(readTextFile(testFile), ENVIRONMENT_COMMENT, testFile),
    ...[...sources].flatMap(([file, text]) => describeMatches(text, REWRITTEN, file)),
  ];
  for (const folder of listAncestors(dirname(testFile))) {
    const hasManifest = existsSync(join(folder, 'package.json'));
    if (hasManifest) found.push(...searchManifest(format, join(folder, 'package.json'), words));
    for (const name of hasManifest || folder === process.cwd() ? readdirSync(folder) : []) {
      const file = join(folder, name);
      if (format.files?.test(name) === true) found.push(...searchConfig(format, file));
      if (
        format.dotenvPrefix !== undefined &&
        DOTENV_FILES.includes(name) &&
        statSync(file).isFile()
      )
        found.push(...searchDotenv(format.dotenvPrefix, file, words));
    }
    if (existsSync(join(folder, '.git')) || (hasManifest && folder === process.cwd())) break;
  }
  return found;
}

/** @param words The words of the test's source. A variable that it never names has no effect. */
function searchDotenv(prefix: string, file: string, words: ReadonlySet<string>): string[] {
  return Object.keys(parseEnv(readTextFile(file)))
    .filter((name) => name.startsWith(prefix) && words.has(name) && !(name in process.env))
    .map((name) => describeVariable(name, file));
}

/** Lists the variables that the test names, unless they have the values of one of the scripts. */
function searchAssignments(
  scripts: readonly string[],
  file: string,
  words: ReadonlySet<string>,
): string[] {
  const missing = scripts.map((script) =>
    [
      ...script.matchAll(/(?:^|\s)(?:(\w+)=|--mode[ =])(?:"([^"]*)"|'([^']*)'|([^\s;&]*))/g),
    ].flatMap(([, name, ...values]) => {
      const variable = name ?? 'MODE';
      if (!words.has(variable) || process.env[variable] === values.join('')) return [];
      return name === undefined ? describeSetting('--mode', file) : describeVariable(name, file);
    }),
  );
  return missing.some(({ length }) => length === 0) ? [] : missing.flat();
}

function searchManifest(format: ConfigFormat, file: string, words: ReadonlySet<string>): string[] {
  const manifest = JSON.parse(readTextFile(file)) as Record<
    string,
    Record<string, string> | undefined
  >;
  const settings = manifest[format.manifestKey ?? ''] ?? {};
  const scripts = Object.values(manifest['scripts'] ?? {}).filter((one) => format.script.test(one));
  const main = scripts.filter((script) => script === manifest['scripts']!['test']);
  const flags = scripts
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
    ...describeMatches(JSON.stringify(settings), CONFIG_CODE, file),
    ...flags,
    ...searchAssignments(main.length > 0 ? main : scripts, file, words),
  ];
}

function searchConfig({ keys }: ConfigFormat, entry: string): string[] {
  return [...readSources(entry)].flatMap(([file, text]) => [
    ...keys
      .filter((key) => new RegExp(`(?:^|[{,])\\s*['"]?${key}['"]?\\s*[:=,}]`, 'm').test(text))
      .map((key) => describeSetting(key, file)),
    ...describeMatches(text, CONFIG_CODE, file),
  ]);
}

/** Returns the text of a file and of the project's files that it imports, without comment lines. */
function readSources(entry: string): ReadonlyMap<string, string> {
  const sources = new Map([[entry, '']]);
  for (const file of sources.keys()) {
    const text = readTextFile(file).replaceAll(/^\s*(?:\/\/|#|\* ).*/gm, '');
    sources.set(file, text);
    for (const [, path] of text.matchAll(LOCAL_IMPORT)) {
      const imported = findSourceFile(DISK, resolve(dirname(file), path!)) ?? entry;
      const isOwn = /\.(?:[cm]?[jt]sx?|json)$/.test(imported) && !isInternalFile(imported);
      if (isOwn && !sources.has(imported)) sources.set(imported, '');
    }
  }
  return sources;
}

function describeMatches(text: string, pattern: RegExp, file: string): string[] {
  return (text.match(pattern) ?? []).map((match) => describeSetting(match, file));
}

function describeVariable(name: string, file: string): string {
  return `${describeSetting(name, file)} (set it for this command)`;
}

function describeSetting(setting: string, file: string): string {
  return `\`${setting}\` in ${relative(process.cwd(), file)}`;
}
