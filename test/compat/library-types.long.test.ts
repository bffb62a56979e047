import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { packed, RELEASES } from './release.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

interface Library {
  readonly values: Readonly<Record<string, readonly string[]>>;
  readonly files: Readonly<Record<string, string>>;
}

/**
 * Declarations whose unions get new words: kinds of fault, formats, consistencies. To a program they are as they are today; that the old
 * words are still taken is asked of scenario files.
 */
const GROWING = [
  'sim/faults/fault.d.ts',
  'history/detect-format.d.ts',
  'scenario/schema.d.ts',
  'checker/lattice/consistency.d.ts',
];

/**
 * Classes whose objects only the library makes, and which may get new methods: where a program hands one over, it is today's. That
 * they still have what they had is asked of their objects.
 */
const MADE_BY_US = [
  'history/value-table.d.ts',
  'sim/engine/node-host.d.ts',
  'sim/engine/simulation.d.ts',
];

function today(file: string): string {
  const up = '../'.repeat(file.split('/').length);
  return `export * from '${up}now/${file.replace(/\.d\.ts$/, '.js')}';\n`;
}

/**
 * Programs written against a release still compile: whatever the package exported is still there, and fits where the old
 * declaration is expected. Private fields and unique symbols are left out of both, since they make every class a type of
 * its own.
 */
it.each(RELEASES)('the library takes and gives what it took and gave in %s', (release) => {
  // Inside the project, so that the declarations find vitest's types.
  const folder = mkdtempSync(join(ROOT, 'node_modules', '.compat-'));
  try {
    const { values, files } = packed<Library>(release, 'library');
    const replaced = [...GROWING, ...MADE_BY_US];
    for (const [file, text] of Object.entries(files)) {
      write(join(folder, 'old', file), replaced.includes(file) ? today(file) : text);
      write(join(folder, 'released', file), GROWING.includes(file) ? today(file) : text);
    }
    const built = join(ROOT, 'dist');
    expect(existsSync(join(built, 'index.d.ts')), 'run `npm run build` first').toBe(true);
    cpSync(built, join(folder, 'now'), {
      recursive: true,
      filter: (path) => !basename(path).includes('.') || path.endsWith('.d.ts'),
    });
    for (const file of readdirSync(join(folder, 'now'), { recursive: true }).map(String))
      if (file.endsWith('.d.ts'))
        write(join(folder, 'now', file), readFileSync(join(folder, 'now', file), 'utf8'));
    const program = join(folder, 'program.ts');
    writeFileSync(program, `${programFor(join(folder, 'old'), values)}\n${objectsOfUs()}`);
    expect(complaints(program)).toEqual([]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(
    path,
    text
      .replaceAll(/^\s*(?:#private|private \w+|(?:readonly |get )?\[[A-Z_]+\].*);$/gm, '')
      .replaceAll('unique symbol', 'symbol')
      // Older compilers know no argument here, and mean the same.
      .replaceAll(/(?<=\b(?:Int|Uint|Float)\d+Array)<ArrayBuffer(?:Like)?>/g, ''),
  );
}

function objectsOfUs(): string {
  const typeIn = (release: string, file: string): string => {
    const name = basename(file, '.d.ts').replaceAll(/(?:^|-)(\w)/g, (_, first: string) =>
      first.toUpperCase(),
    );
    return `import('./${release}/${file.replace(/\.d\.ts$/, '.js')}').${name}`;
  };
  return MADE_BY_US.map(
    (file, index) =>
      `export const made${index}: ${typeIn('released', file)} = null! as ${typeIn('now', file)};`,
  ).join('\n');
}

/** Uses every export of the old declarations: values by assignment, types by name. */
function programFor(old: string, values: Readonly<Record<string, readonly string[]>>): string {
  return Object.entries(values)
    .flatMap(([entry, names]) => {
      const file = join(old, `${entry}.d.ts`);
      const program = ts.createProgram([file], OPTIONS);
      const checker = program.getTypeChecker();
      const module = checker.getSymbolAtLocation(program.getSourceFile(file)!)!;
      const types = checker
        .getExportsOfModule(module)
        .map(({ name }) => name)
        .filter((name) => !names.includes(name));
      return [
        `import * as ${entry}Old from './old/${entry}.js';`,
        `import * as ${entry}Now from './now/${entry}.js';`,
        ...types.map(
          (name) => `export type { ${name} as ${entry}_${name} } from './now/${entry}.js';`,
        ),
        ...names.map(
          (name) =>
            `export const ${entry}_${name}: typeof ${entry}Old.${name} = ${entry}Now.${name};`,
        ),
      ];
    })
    .join('\n');
}

const OPTIONS: ts.CompilerOptions = {
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.NodeNext,
  moduleResolution: ts.ModuleResolutionKind.NodeNext,
  types: ['node'],
};

function complaints(file: string): string[] {
  const program = ts.createProgram([file], OPTIONS);
  return ts
    .getPreEmitDiagnostics(program)
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'));
}
