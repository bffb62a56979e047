import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, parse, relative, resolve } from 'node:path';

import type TypeScript from 'typescript';

import { getOrCreate } from '../../../../util/index.ts';
import type { Emitted, Output, Project } from './compile-job.ts';
import { AMBIENT_ENUM } from './features.ts';
import { isDeclarationFile } from './source-files.ts';

/**
 * Imports and exports are left to the module loader. The target is the newest one for which the
 * compiler still transforms decorators and `using`.
 */
const FIXED_OPTIONS = {
  target: 'es2022',
  module: 'preserve',
  moduleResolution: 'bundler',
  sourceMap: true,
  // Files that are not compiled import these enums as objects.
  preserveConstEnums: true,
  esModuleInterop: true,
  skipLibCheck: true,
  lib: ['es2022'],
  types: [],
};

/** TypeScript added ES2022 in 4.6, and ES2021 in 4.3. */
const TARGETS = ['ES2022', 'ES2021', 'ES2020'];

/** The projects of a repository import the same packages, whose declarations are slow to parse. */
const declarations = new Map<string, TypeScript.SourceFile | undefined>();

/** Compiles with the API of TypeScript 6 or earlier. */
export function emitWithApi(project: Project, sources: ReadonlyMap<string, string>): Emitted {
  const ts = createRequire(import.meta.url)(project.compiler.folder) as typeof TypeScript;
  // Before 5.4, only CommonJS output supports `import x = require()`.
  const older = {
    module: project.isEsModulePackage ? 'esnext' : 'commonjs',
    moduleResolution: 'Bundler' in ts.ModuleResolutionKind ? 'bundler' : 'node',
  };
  // A compiler ignores a target that it does not know, and its default of ES3 breaks decorators.
  const target = TARGETS.find((name) => name in ts.ScriptTarget);
  // Only decorator metadata and ambient enums depend on other files, which are slow to read.
  const isIsolated =
    !project.options.emitDecoratorMetadata &&
    ![...sources.values()].some((source) => AMBIENT_ENUM.test(source));
  const { options } = ts.convertCompilerOptionsFromJson(
    {
      ...project.options,
      ...FIXED_OPTIONS,
      target,
      lib: [target],
      ...('Preserve' in ts.ModuleKind ? {} : older),
      ...(isIsolated ? { isolatedModules: true, noResolve: true, noLib: true } : {}),
    },
    project.folder,
  );
  Object.assign(options, { pathsBasePath: project.folder, noCheck: true });
  const host = ts.createCompilerHost(options);
  if ('JSDocParsingMode' in ts) host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  const inputs: string[] = [];
  host.readFile = (file) => {
    if (!isIsolated) inputs.push(resolve(file));
    return sources.get(resolve(file)) ?? ts.sys.readFile(file);
  };
  const parseFile = host.getSourceFile.bind(host);
  host.getSourceFile = (file, format, ...rest) => {
    if (!isDeclarationFile(file) || isIsolated) return parseFile(file, format, ...rest);
    inputs.push(resolve(file));
    const moduleFormat = typeof format === 'object' ? format.impliedNodeFormat : undefined;
    const key = JSON.stringify([project.compiler.folder, file, moduleFormat]);
    return getOrCreate(declarations, key, () => parseFile(file, format, ...rest));
  };
  const program = ts.createProgram([...sources.keys()], options, host);
  const emit = (path: string): Output => {
    const file = program.getSourceFile(path)!;
    const [error] = program.getSyntacticDiagnostics(file);
    if (error !== undefined) {
      const { line, character } = file.getLineAndCharacterOfPosition(error.start);
      const problem = ts.flattenDiagnosticMessageText(error.messageText, ' ');
      return { line: line + 1, column: character, problem };
    }
    const output = { code: '', map: '' };
    program.emit(file, (name, text) => {
      output[name.endsWith('.map') ? 'map' : 'code'] = text;
    });
    return { ...output, code: unwrapNamespaces(file.text, output.code) };
  };
  return { outputs: emitEach(sources, emit), inputs };
}

/**
 * Without `esModuleInterop`, `import * as express` is callable, and `import * as mongoose` has
 * inherited methods. The copy that an older compiler makes in its CommonJS output has neither.
 */
function unwrapNamespaces(source: string, code: string): string {
  const names = Array.from(source.matchAll(/\bimport\s*\*\s*as\s+([\w$]+)/g), ([, name]) => name);
  return code.replaceAll(/^const ([\w$]+) = __importStar\(/gm, (text, name: string) =>
    names.includes(name) && !source.includes(`${name}.default`) ? `const ${name} = (` : text,
  );
}

/** Compiles with the `tsc` command, because TypeScript 7 has no stable API. */
export function emitWithCommand(
  project: Project,
  sources: ReadonlyMap<string, string>,
  folder: string,
): Emitted {
  mkdirSync(folder, { mode: 0o700 });
  try {
    const { root } = parse(project.folder);
    const outDir = join(folder, 'out');
    const compilerOptions = {
      ...project.options,
      ...FIXED_OPTIONS,
      noCheck: true,
      rootDir: root,
      outDir,
    };
    const files = [...sources.keys()];
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }));
    const { stdout, stderr } = spawnSync(
      process.execPath,
      [join(project.compiler.folder, 'bin', 'tsc'), '--listFiles', '--pretty', 'false'],
      { cwd: folder, encoding: 'utf8', maxBuffer: Infinity },
    );
    const errors = [...stdout.matchAll(/^(.+)\((\d+),(\d+)\): error TS\d+: (.*)$/gm)];
    const emit = (path: string): Output => {
      const error = errors.find(([, file]) => resolve(folder, file!) === path);
      if (error !== undefined)
        return { line: Number(error[2]), column: Number(error[3]) - 1, problem: error[4]! };
      const file = join(outDir, relative(root, path)).replace(/\.([cm]?)tsx?$/, '.$1js');
      if (!existsSync(file)) throw new Error(stderr || (errors[0]?.[0] ?? stdout));
      return { code: readFileSync(file, 'utf8'), map: readFileSync(`${file}.map`, 'utf8') };
    };
    const listed = stdout.split(/\r?\n/).filter((line) => line !== '' && existsSync(line));
    return { outputs: emitEach(sources, emit), inputs: listed.map((file) => resolve(file)) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export function emitEach(
  sources: ReadonlyMap<string, string>,
  emit: (path: string, source: string) => Output,
): Map<string, Output> {
  const files = [...sources].filter(([path]) => !isDeclarationFile(path));
  return new Map(files.map(([path, source]) => [path, emit(path, source)]));
}
