import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { API, ModuleKind, ScriptTarget } from 'typescript-native/sync';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import {
  createProject,
  DOCUMENTED_RELEASE,
  readPacked,
  readPrograms,
  readRecorded,
  writeFiles,
} from '../../tools/compat/records.mjs';
import { fieldsOf, flagsOf, listExports, verdictsOf } from '../../tools/compat/surface.mjs';
import { CliProcess } from '../e2e/cli-process.ts';
import { requireBuild } from '../e2e/cli.ts';
import { BENCH_JSON, DOCTOR_JSON } from '../e2e/json-shapes.ts';
import { findCorrection, listDifferences } from './changed-results.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

type Library = Record<string, Record<'values' | 'types', string[]>>;

interface CommandLine {
  readonly flags: Readonly<Record<string, readonly string[]>>;
  readonly json: readonly {
    readonly args: readonly string[];
    readonly fields: Readonly<Record<string, string>>;
  }[];
}

/** The command-line reference showed this value only as the former name of another. */
const FORMER_VALUE = '--cas-fail=compare-if-said';

/** The fields of these commands depend neither on their effort nor on their workers. */
const CHEAPER_OPTIONS: Readonly<Record<string, readonly string[]>> = {
  'corpus verify': ['--effort', '0.01'],
  mutants: ['-j', '0'],
};

const programs = readPrograms();

requireBuild();

describe('the documented library', () => {
  const entries = Object.entries(readPacked<Library>(DOCUMENTED_RELEASE, 'library'));

  it('exports every value to import and to require', () => {
    const now = listExports(ROOT);
    for (const [entry, { values }] of entries) {
      expect(now.import[entry]).toEqual(expect.arrayContaining(values));
      if (entry !== 'vitest') expect(now.require[entry]).toEqual(expect.arrayContaining(values));
    }
  });

  it('exports every type, and compiles the examples and templates', () => {
    const locate = (entry: string): string => join(ROOT, 'dist', `${entry}.d.ts`);
    expect(existsSync(locate('index')), 'run `npm run build` first').toBe(true);
    // Inside the project, so that the declarations find the types of vitest and Node.js.
    const folder = mkdtempSync(join(ROOT, 'node_modules', '.compat-'));
    onTestFinished(() => {
      rmSync(folder, { recursive: true });
    });
    const imports = entries.map(([entry, { types }]) => [
      `${entry}.ts`,
      `export type { ${types.join(', ')} } from 'splitbrain/${entry}';`,
    ]);
    const files = writeFiles(folder, {
      'package.json': '{ "type": "module" }',
      ...Object.fromEntries(imports),
      ...programs.files,
    }).filter((file) => file.endsWith('.ts'));
    using api = new API();
    const program = api.createProgram(files, {
      strict: true,
      noEmit: true,
      skipLibCheck: true,
      allowImportingTsExtensions: true,
      target: ScriptTarget.ES2023,
      lib: ['lib.es2023.d.ts'],
      module: ModuleKind.NodeNext,
      types: ['node'],
      paths: { splitbrain: [locate('index')], 'splitbrain/*': [locate('*')] },
    });
    const errors = files.flatMap((file) =>
      program.getSemanticDiagnostics(file).map(({ text }) => `${relative(folder, file)}: ${text}`),
    );
    expect(errors).toEqual([]);
  });
});

describe('the documented command line', () => {
  const folder = createProject(DOCUMENTED_RELEASE);
  const recorded = readRecorded(DOCUMENTED_RELEASE, 'verdicts.json');
  const { flags, json } = readPacked<CommandLine>(DOCUMENTED_RELEASE, 'command-line');
  const child = new CliProcess();
  afterAll(async () => {
    await child.restart();
    rmSync(folder, { recursive: true });
  });
  const runJson = async (args: readonly string[]) => {
    const { code, stdout, stderr } = await child.run({ folder }, args);
    expect(stdout, stderr).not.toBe('');
    return { exitCode: code, output: JSON.parse(stdout) };
  };

  it('has every command and flag', async () => {
    const now = flagsOf((await child.run({ folder }, 'completion fish')).stdout);
    for (const [command, names] of Object.entries(flags))
      expect(now[command], command).toEqual(
        expect.arrayContaining(names.filter((name) => name !== FORMER_VALUE)),
      );
  });

  it.each(json)('prints every JSON field of $args', async ({ args, fields }) => {
    const limits = CHEAPER_OPTIONS[args[0]!] ?? CHEAPER_OPTIONS[args.slice(0, 2).join(' ')] ?? [];
    const { exitCode, output } = await runJson([...args, ...limits]);
    if (args[0] === 'doctor')
      expect([exitCode, DOCTOR_JSON.parse(output).findings.filter(({ ok }) => !ok)]).toEqual([
        0,
        [],
      ]);
    if (args[0] === 'bench')
      expect(BENCH_JSON.parse(output).metrics['ratioTraceOn']).toBeGreaterThan(0);
    const now = fieldsOf(output);
    const lost = Object.entries(fields).filter(([path, types]) => {
      const kinds = now[path]?.split('|');
      // A field that was null in every sample must still exist, but its other type is unknown.
      if (types === 'null') return kinds === undefined;
      return !types.split('|').some((type) => kinds?.includes(type));
    });
    expect(lost).toEqual([]);
  });

  it.each(Object.entries(programs.scenarios))(
    'gives the same verdicts for %s',
    async (file, names) => {
      const command = `run ${file} --no-files`;
      const { exitCode, output } = await runJson([...command.split(' '), '--json']);
      expect(
        listDifferences(recorded[command], { exitCode, verdicts: verdictsOf(output) }),
      ).toEqual(findCorrection(DOCUMENTED_RELEASE, command));
      const checked = output.runs.filter(({ properties }) =>
        properties.some(({ judged }) => judged),
      );
      expect(checked.map(({ scenario }) => scenario)).toEqual(names);
    },
  );
});
