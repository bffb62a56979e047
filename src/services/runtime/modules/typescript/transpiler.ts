// Overview: Runs TypeScript from source. Most files only have their types removed, by Sucrase. A
// file that needs more (`features.ts`) is compiled by the project's own compiler, in a child
// process (`compiler-process.ts`) whose output is cached on disk. `tsconfig.ts` supplies the options
// and path aliases. The module hooks also use this folder, so it does not import the simulator.

import { dirname, join } from 'node:path';

import { type Options, transform } from 'sucrase';

import { ContentCache } from '../content-cache.ts';
import { findModuleSyntaxError, stripTypesOnHost } from '../host-loader.ts';
import { sourceError, UnsupportedSyntaxError } from '../module-error.ts';
import type { Compilations } from './compilations.ts';
import type { CompileJob, EmitOptions } from './compile-job.ts';
import { findFeature } from './features.ts';
import { describeProject, findCompiler, getEmitOptions } from './project.ts';
import { findSourceFile, type SourceFiles } from './source-files.ts';
import { matchPattern, type TsConfig, TsConfigs } from './tsconfig.ts';

const SYNTAX_FIX = 'Correct the syntax. `npx tsc --noEmit` lists all errors.';

/** JavaScript that was made from a TypeScript file. */
export interface Transpiled {
  readonly code: string;
  /** Returns the source map as JSON. Its only source is the file, whatever name it has there. */
  readonly getMap: () => string;
}

/** Converts TypeScript files to JavaScript, and resolves the aliases in their `tsconfig.json`. */
export class Transpiler {
  readonly configs: TsConfigs;
  readonly #files: SourceFiles;
  readonly #compilations: Compilations;
  readonly #plans = new ContentCache<Transpiled | CompileJob>();
  readonly #transpiled = new ContentCache<Transpiled>();

  constructor(files: SourceFiles, compilations: Compilations, configPath: string | null = null) {
    this.#files = files;
    this.#compilations = compilations;
    this.configs = new TsConfigs(files, configPath);
  }

  /** Returns the file that `paths` or `baseUrl` of a config give to a bare specifier, or null. */
  resolveAlias(specifier: string, config: TsConfig): string | null {
    const targets = matchPattern(config.paths, specifier, (paths) => paths);
    if (config.baseUrl !== null) targets.push(join(config.baseUrl, specifier));
    for (const target of targets) {
      const found = findSourceFile(this.#files, target);
      if (found !== null) return this.#files.realPath(found);
    }
    return null;
  }

  /**
   * Imports and exports stay as they are.
   * @throws SyntaxError with the file, the line and the fix.
   */
  transpile(path: string, text: string): Transpiled {
    return this.#transpiled.get(path, text, () => {
      const plan = this.plan(path, text);
      return 'project' in plan ? this.#compile(plan) : plan;
    });
  }

  /** Like {@link transpile}, but returns a job if the file needs the project's compiler. */
  plan(path: string, source: string): Transpiled | CompileJob {
    return this.#plans.get(path, source, () => {
      const config = this.configs.find(path);
      const compiler = findCompiler(this.#files, dirname(path), config);
      const options = getEmitOptions(config, compiler);
      const feature = findFeature(source, !options.useDefineForClassFields);
      if (feature !== null && config?.error != null) throw config.error;
      if (compiler === null && feature?.isRequired === true)
        throw sourceError(
          path,
          source,
          {
            line: feature.line,
            column: 0,
            problem: `${feature.name} need a compiler, and the project has none installed${options.emitDecoratorMetadata ? ' that supports emitDecoratorMetadata' : ''}`,
          },
          'Run `npm install --save-dev typescript`, or start the service from its built files.',
        );
      if (compiler === null) return runSucrase(path, source, options, feature !== null);
      try {
        if (feature === null) return runSucrase(path, source, options, false);
      } catch {
        // The project's compiler may know newer syntax, and it explains errors better.
      }
      const project = describeProject(this.#files, path, config, compiler);
      return { project, explicitConfigPath: this.configs.explicitPath, path, source };
    });
  }

  #compile(job: CompileJob): Transpiled {
    const output = this.#compilations.getOutput(job);
    if ('problem' in output) throw sourceError(job.path, job.source, output, SYNTAX_FIX);
    const { code, map } = output;
    return { code: code.replace(/\/\/# sourceMappingURL=.*\s*$/, ''), getMap: () => map };
  }
}

/** Sucrase preserves line numbers. It can only assign class fields together with other rewrites. */
function runSucrase(
  path: string,
  source: string,
  options: EmitOptions,
  mayAssignFields: boolean,
): Transpiled {
  const { jsxFactory, jsxFragmentFactory, jsxImportSource } = options;
  const settings: Options = {
    transforms: path.endsWith('x') ? ['typescript', 'jsx'] : ['typescript'],
    disableESTransforms: options.useDefineForClassFields || !mayAssignFields,
    keepUnusedImports: options.verbatimModuleSyntax,
    production: true,
    jsxRuntime: options.jsx === 'react' ? 'classic' : 'automatic',
    jsxPragma: jsxFactory ?? 'React.createElement',
    jsxFragmentPragma: jsxFragmentFactory ?? 'React.Fragment',
    jsxImportSource: jsxImportSource ?? 'react',
  };
  try {
    const withMap = { ...settings, filePath: path, sourceMapOptions: { compiledFilename: path } };
    return {
      code: transform(source, settings).code,
      getMap: () => JSON.stringify(transform(source, withMap).sourceMap),
    };
  } catch (error) {
    const location = /^(.*) \((\d+):(\d+)\)$/s.exec((error as Error).message);
    if (location === null) throw error;
    const [, problem = '', line, column] = location;
    const place = { line: Number(line), column: Number(column) - 1, problem };
    const failure = sourceError(path, source, place, SYNTAX_FIX);
    throw isValidForNode(source) ? new UnsupportedSyntaxError(path, source, failure) : failure;
  }
}

function isValidForNode(source: string): boolean {
  try {
    return findModuleSyntaxError(stripTypesOnHost(source)) === null;
  } catch {
    return false;
  }
}
