import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { listExports } from '../../tools/compat/surface.mjs';
import { TypeComparison } from './compare-types.ts';
import { readPacked, readPrograms, RELEASES, writeFiles } from '../../tools/compat/records.mjs';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

type NamesByEntry = Readonly<Record<string, readonly string[]>>;

interface Library {
  /** Run-time exports for `import`. */
  readonly values: NamesByEntry;
  /** Run-time exports for `require`, if the release had a CommonJS build. */
  readonly required?: NamesByEntry;
  readonly files: Readonly<Record<string, string>>;
}

/** Pairs of declarations that show what the comparison reports and what it allows. */
const SAMPLES: readonly (readonly [old: string, now: string, problem?: string])[] = [
  ['function f(o: { a?: 1; b?: 1 }): void', 'function f(o: { b?: 1 }): void', 'f(o).a was removed'],
  ['function f(o: { a: 1 }): void', 'function f(o: { a: 1; b: 1 }): void', 'b is now required'],
  ['function f(o: { a?: 1 }): void', 'function f(o: { a: 1 }): void', 'f(o).a changed'],
  ["function f(a: 'x' | 'y'): void", "function f(a: 'x'): void", 'f(a) changed'],
  ['function f(a: 1): void', 'function f(a: 1, b: 1): void', 'requires more arguments'],
  ['function f(a: readonly 1[]): void', 'function f(a: 1[]): void', 'f(a) changed'],
  ['function f(): Promise<{ a: 1 }[]>', 'function f(): Promise<{ b: 1 }[]>', 'a was removed'],
  ['function f(): { a: number }', 'function f(): { a?: number }', 'f().a changed'],
  ['function f(): { a: number }', 'function f(): { a: unknown }', 'f().a changed'],
  ['function f(g: (x: { a: 1 }) => void): void', 'function f(g: (x: {}) => void): void', 'removed'],
  ['class C { a(): void }', 'class C { b(): void }', 'C.a was removed'],
  ['interface I { a?: 1 }', 'interface I { b?: 1 }', 'I.a was removed'],
  ['type A = 1', 'type B = 1', 'A is no longer exported'],
  ['function f(a: number): void', 'function f(a: number | string, b?: 1): void'],
  ["function f(): { a: 'x' }", "function f(): { a: 'x' | 'y'; b: 1 }"],
  ['function f(o: { a: 1 }): void', 'function f(o: { group: { a: 1 } } | { a: 1 }): void'],
  ['class C { #private; a(c: C): void }', 'class C { #private; a(c: C): void; b(): void }'],
];

/** Members that were declared, but that no page of the manual showed. */
const UNDOCUMENTED = /\.(?:hashContents|reportUnfinished) was removed$/;

// Inside the project, so that the declarations find the types of vitest and Node.js.
const folder = mkdtempSync(join(ROOT, 'node_modules', '.compat-'));
const libraries = new Map(RELEASES.map((name) => [name, readPacked<Library>(name, 'library')]));
const current = (entry: string): string => join(ROOT, 'dist', `${entry}.d.ts`);
const sources = new Map<string, string[]>();
let program: ts.Program;
let exported: ReturnType<typeof listExports>;

// One program for all releases: most of the time goes into loading declarations.
beforeAll(() => {
  expect(existsSync(current('index')), 'run `npm run build` first').toBe(true);
  const roots = SAMPLES.flatMap(([old, now], index) =>
    writeFiles(join(folder, 'samples'), {
      [`old${index}.d.ts`]: `export declare ${old}`,
      [`now${index}.d.ts`]: `export declare ${now}`,
    }),
  );
  writeFiles(folder, { 'package.json': '{ "type": "module" }' });
  for (const [release, { values, files }] of libraries) {
    writeFiles(join(folder, release, 'dist'), files);
    const written = writeFiles(join(folder, release), readPrograms(release).files);
    sources.set(
      release,
      written.filter((file) => file.endsWith('.ts')),
    );
    roots.push(...sources.get(release)!);
    for (const entry of Object.keys(values))
      roots.push(join(folder, release, 'dist', `${entry}.d.ts`), current(entry));
  }
  program = ts.createProgram(roots, {
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    allowImportingTsExtensions: true,
    target: ts.ScriptTarget.ES2023,
    lib: ['lib.es2023.d.ts'],
    module: ts.ModuleKind.NodeNext,
    types: ['node'],
    paths: { splitbrain: [current('index')], 'splitbrain/*': [current('*')] },
  });
  exported = listExports(ROOT);
});

afterAll(() => {
  rmSync(folder, { recursive: true });
});

describe('the comparison of declarations', () => {
  it.each(SAMPLES.map(([old, now, problem], index) => ({ old, now, problem, index })))(
    '$old -> $now',
    ({ problem, index }) => {
      const [old, now] = ['old', 'now'].map((age) => join(folder, `samples/${age}${index}.d.ts`));
      expect(findBreakingChanges(old!, now!, ['f', 'C'])).toEqual(
        problem === undefined ? [] : [expect.stringContaining(problem)],
      );
    },
  );
});

describe.each([...libraries])('a program written for %s', (release, { values, required = {} }) => {
  it('finds every export at run time', () => {
    expect(findMissing(values, exported.import)).toEqual([]);
    // The CommonJS entries also export minified names, through which the bundler shares code.
    const isMinified = (missing: string): boolean => /: [\w$]{1,2}$/.test(missing);
    expect(findMissing(required, exported.require).filter((one) => !isMinified(one))).toEqual([]);
  });

  it.each(Object.keys(values))('can use every value, option and result of %s', (entry) => {
    const old = join(folder, release, 'dist', `${entry}.d.ts`);
    const changes = findBreakingChanges(old, current(entry), values[entry]!);
    expect(changes.filter((change) => !UNDOCUMENTED.test(change))).toEqual([]);
  });
});

it('compiles the examples and templates of the releases', () => {
  const files = [...sources.values()].flat();
  expect(files).not.toEqual([]);
  const errors = files.flatMap((file) =>
    program
      .getSemanticDiagnostics(program.getSourceFile(file))
      .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'))
      .map((message) => `${relative(folder, file)}: ${message}`),
  );
  expect(errors).toEqual([]);
});

function findMissing(old: NamesByEntry, now: NamesByEntry): string[] {
  return Object.entries(old).flatMap(([entry, names]) =>
    names.filter((name) => now[entry]?.includes(name) !== true).map((name) => `${entry}: ${name}`),
  );
}

/** `values`: the names that exist at run time. A class may be exported as a type only. */
function findBreakingChanges(
  oldFile: string,
  nowFile: string,
  values: readonly string[],
): string[] {
  const checker = program.getTypeChecker();
  const comparison = new TypeComparison(checker);
  const [olds, nows] = [oldFile, nowFile].map((file) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file)!)!;
    return new Map(
      checker
        .getExportsOfModule(module)
        .map((one) => [
          one.name,
          one.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one,
        ]),
    );
  });
  const problems = [...olds!].flatMap(([name, old]) => {
    const now = nows!.get(name);
    if (now === undefined) return [`${name} is no longer exported`];
    const found: string[] = [];
    if (values.includes(name)) {
      const [was, is] = [old, now].map((one) => checker.getTypeOfSymbol(one));
      found.push(...comparison.compare(was!, is!, 'out', name));
    }
    if (old.flags & ts.SymbolFlags.Type) {
      if (!(now.flags & ts.SymbolFlags.Type)) return [`${name} is no longer a type`];
      // The values above check each type in the direction in which it is used.
      const [was, is] = [old, now].map((one) => checker.getDeclaredTypeOfSymbol(one));
      found.push(...comparison.findRemovedMembers(was!, is!, name));
    }
    return found;
  });
  return [...new Set(problems)];
}
