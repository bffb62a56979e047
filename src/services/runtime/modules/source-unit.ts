import { Script, compileFunction } from 'node:vm';
import { pathToFileURL } from 'node:url';

import { ContentCache } from './content-cache.ts';
import type { PackageJson } from './package-json.ts';
import { BodyRewriter } from './syntax/rewrite-body.ts';
import { Edits } from './syntax/edits.ts';
import {
  type EsModuleSyntax,
  pickHelperNames,
  isModuleSyntax,
  parseProgram,
  rewriteEsModule,
} from './syntax/es-module.ts';
import { isTypeScript } from './typescript/source-files.ts';

/**
 * The module format, from the file extension or `package.json`. `detect` infers it from the syntax.
 */
export type SourceFormat = 'commonjs' | 'module' | 'detect';

/** A file compiled to a function. All processes share it and pass their own state as arguments. */
export interface SourceUnit {
  /**
   * `typed` is TypeScript that uses `import` and `export` in a CommonJS package. Compilers turn
   * those into `require`, so Node's rules for ES modules do not apply.
   */
  readonly format: 'commonjs' | 'module' | 'typed';
  readonly syntax: EsModuleSyntax | null;
  /**
   * Takes the process's globals, a callback that receives the file's `SetGlobal`, and then the
   * implementations of `import()`, `import.meta` and `for await`.
   */
  readonly bind: (...values: unknown[]) => (...wrapper: never[]) => unknown;
}

/** Changes the value of one of a file's injected globals. */
export type SetGlobal = (name: string, value: unknown) => void;

/**
 * Programs do not reassign these globals, and V8 optimizes code that uses them better without a
 * setter.
 */
const FIXED = new Set(['Math', 'globalThis', 'global']);
const COMMONJS_PARAMETERS = ['exports', 'require', 'module', '__filename', '__dirname'];
const IMPORT_CALL = /\bimport\s*(?:\(|\/[*/])/;
/** JSDoc types often contain `import(…)`. Stripping comments first avoids parsing most files. */
const COMMENTS = /^[ \t]*(?:\/\*\*[^]*?\*\/|\/\/.*)[ \t]*$/gm;
const MODULE_SYNTAX = /\b(?:import|export|await)\b/;

export function getSourceFormat(path: string, scope: PackageJson | null): SourceFormat {
  const letter = /\.([cm])[jt]sx?$/.exec(path)?.[1];
  if (letter !== undefined) return letter === 'm' ? 'module' : 'commonjs';
  return scope?.type ?? 'detect';
}

/** Compiles files for all processes that inject the same set of global names. */
export class Compiler {
  static readonly #all = new Map<string, Compiler>();
  readonly #globals: readonly string[];
  readonly #units = new ContentCache<SourceUnit>();

  private constructor(globals: readonly string[]) {
    this.#globals = globals;
  }

  static for(globals: readonly string[]): Compiler {
    const key = globals.join();
    let compiler = Compiler.#all.get(key);
    if (compiler === undefined) Compiler.#all.set(key, (compiler = new Compiler(globals)));
    return compiler;
  }

  /** The text of a TypeScript file must already be transpiled. */
  compile(path: string, text: string, format: SourceFormat): SourceUnit {
    return this.#units.get(`${format} ${path}`, text, () => {
      const source = text.replace(/^\uFEFF/, '');
      if (isTypeScript(path)) return this.#typed(path, source, format);
      if (format === 'module') return this.#module(path, rewriteEsModule(source, path), 'module');
      try {
        return this.#commonJs(path, source);
      } catch (error) {
        // As in Node.js, a file that fails to parse as CommonJS may be an ES module if its package
        // has no "type".
        const syntax =
          format === 'detect' && MODULE_SYNTAX.test(source) ? tryParseEsModule(source, path) : null;
        if (syntax === null) throw error;
        return this.#module(path, syntax, 'module');
      }
    });
  }

  #typed(path: string, source: string, format: SourceFormat): SourceUnit {
    if (format === 'module') return this.#module(path, rewriteEsModule(source, path), 'module');
    const syntax = MODULE_SYNTAX.test(source) ? rewriteEsModule(source, path, true) : null;
    if (syntax === null || !isModuleSyntax(syntax)) return this.#commonJs(path, source);
    return syntax.hasTopLevelAwait || (format === 'detect' && syntax.usesImportMeta)
      ? this.#module(path, rewriteEsModule(source, path), 'module')
      : this.#module(path, syntax, 'typed');
  }

  #module(path: string, syntax: EsModuleSyntax, format: 'module' | 'typed'): SourceUnit {
    const { setter, importCall, importMeta, awaitedLoop } = syntax.helperNames;
    const wrapper = format === 'typed' ? `return function(${COMMONJS_PARAMETERS.join()}){` : '';
    const head = `(function(${[...this.#globals, setter, importCall, importMeta, awaitedLoop].join()}){${this.#setterFor(syntax.code, setter)}${wrapper}return (`;
    const code = `${head}${syntax.code})${wrapper === '' ? '' : '}'}})`;
    const filename = format === 'typed' ? path : pathToFileURL(path).href;
    return { format, syntax, bind: run(code, filename, head.length + syntax.shift) };
  }

  /**
   * Generates a setter, so that assigning `globalThis.fetch` also changes the bare `fetch` in this
   * file.
   */
  #setterFor(source: string, setter: string): string {
    const used = this.#globals.filter((name) => !FIXED.has(name) && source.includes(name));
    if (used.length === 0) return '';
    const cases = used.map((name) => `case'${name}':${name}=value;break;`);
    return `${setter}((name,value)=>{switch(name){${cases.join('')}}});`;
  }

  #commonJs(path: string, text: string): SourceUnit {
    const source = text.replace(/^#!/, '//');
    const helperNames = pickHelperNames(source);
    const callsImport = IMPORT_CALL.test(source) && IMPORT_CALL.test(source.replace(COMMENTS, ''));
    const body = callsImport ? rewriteImportCalls(source, path) : source;
    const head = `(function(${[...this.#globals, helperNames.setter, helperNames.importCall].join()}){${this.#setterFor(source, helperNames.setter)}return (function(${COMMONJS_PARAMETERS.join()}){`;
    try {
      return {
        format: 'commonjs',
        syntax: null,
        bind: run(`${head}${body}\n})})`, path, head.length),
      };
    } catch (error) {
      // Recompile without the wrapper, so that V8 reports the syntax error as it would in Node.js.
      compileFunction(source, COMMONJS_PARAMETERS, { filename: path });
      throw error;
    }
  }
}

/** The names of all scripts that were compiled for a simulated process. */
const serviceScripts = new Set<unknown>();

export function markServiceScript(filename: string): void {
  serviceScripts.add(filename);
}

export function isServiceScript(filename: string | null | undefined): boolean {
  return serviceScripts.has(filename);
}

function run(code: string, filename: string, shift: number): SourceUnit['bind'] {
  markServiceScript(filename);
  const script = new Script(code, { filename, columnOffset: -shift });
  return script.runInThisContext() as SourceUnit['bind'];
}

/** Rewrites `import()` in CommonJS code to call the process's loader. */
function rewriteImportCalls(source: string, path: string): string {
  const edits = new Edits(source);
  try {
    const program = parseProgram(source, path, 'script');
    const rewriter = new BodyRewriter(edits, pickHelperNames(source), new Map());
    for (const node of program.body) rewriter.visit(node);
  } catch {
    return source; // V8 reports the syntax error when it compiles the source.
  }
  return edits.toString();
}

function tryParseEsModule(source: string, path: string): EsModuleSyntax | null {
  try {
    const syntax = rewriteEsModule(source, path);
    return isModuleSyntax(syntax) ? syntax : null;
  } catch {
    return null;
  }
}
