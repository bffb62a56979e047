import { compileFunction } from 'node:vm';
import { pathToFileURL } from 'node:url';

import { getOrCreate } from '../../../util/index.ts';
import { SHARED_GLOBALS } from '../isolation/shared-globals.ts';
import { ContentCache } from './content-cache.ts';
import { addProbes, PROBE, type ErrorHandler } from './error-handlers/probes.ts';
import { exposeVariables, type ModuleVariable } from './module-variables.ts';
import type { PackageJson } from './package-json.ts';
import { createScript, type ModuleSource, getScriptMode } from './service-script.ts';
import { mayAssignGlobal, omitDeclared } from './syntax/assigned-globals.ts';
import { BodyRewriter, type HelperNames } from './syntax/rewrite-body.ts';
import { Edits } from './syntax/edits.ts';
import {
  type EsModuleSyntax,
  pickHelperNames,
  isModuleSyntax,
  parseProgram,
  rewriteEsModule,
} from './syntax/es-module.ts';
import type { Transpiled } from './typescript/transpiler.ts';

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
  /** The injected globals that the code can reach. */
  readonly globals: readonly string[];
  /**
   * Takes the values of {@link globals}, a {@link RegisterFile}, and then the
   * implementations of `import()`, `import.meta` and `for await`.
   */
  readonly bind: (...values: unknown[]) => (...wrapper: never[]) => unknown;
  /** If the code has probes, `bind` takes the function that they call before all other values. */
  readonly handlers?: readonly ErrorHandler[];
}

/** Changes the value of one of a file's injected globals. */
export type SetGlobal = (name: string, value: unknown) => void;
/** Receives a file's `SetGlobal` before its code runs, and a package's variables afterward. */
export type RegisterFile = (set: SetGlobal | null, variables?: readonly ModuleVariable[]) => void;

/**
 * Programs rarely replace these globals, and V8 optimizes code that uses them better without a
 * setter. So a bare assignment changes them only in its own file.
 */
const FIXED = new Set(['Math', 'globalThis', 'global']);
const COMMONJS_PARAMETERS = ['exports', 'require', 'module', '__filename', '__dirname'];
const IMPORT_CALL = /\bimport\s*(?:\(|\/[*/])/;
/** JSDoc types often contain `import(…)`. Stripping comments first avoids parsing most files. */
const COMMENTS = /^[ \t]*(?:\/\*\*[^]*?\*\/|\/\/.*)[ \t]*$/gm;
/** Code can reach a name that it does not spell out through `eval` or an escape sequence. */
const HIDDEN_NAMES = /\beval\b|\\u/;
const MODULE_SYNTAX = /\b(?:import|export|await)\b/;

export function getSourceFormat(path: string, findScope: () => PackageJson | null): SourceFormat {
  const letter = /\.([cm])[jt]sx?$/.exec(path)?.[1];
  if (letter !== undefined) return letter === 'm' ? 'module' : 'commonjs';
  return findScope()?.type ?? 'detect';
}

/** Compiles files for all processes that inject the same set of global names. */
export class Compiler {
  static readonly #all = new Map<string, Compiler>();
  readonly #globals: readonly string[];
  /** The globals whose bare assignments go to the process's global object. */
  readonly #assignable: ReadonlySet<string>;
  readonly #units = new ContentCache<SourceUnit>();

  private constructor(globals: readonly string[]) {
    this.#globals = globals;
    this.#assignable = new Set([...globals, ...SHARED_GLOBALS].filter((name) => !FIXED.has(name)));
  }

  static for(globals: readonly string[]): Compiler {
    const key = globals.join();
    return getOrCreate(Compiler.#all, key, () => new Compiler(globals));
  }

  /** `transpiled` is the JavaScript of a TypeScript file. Only the user's files get probes. */
  compile(
    path: string,
    text: string,
    format: SourceFormat,
    transpiled: Transpiled | null,
    wantsProbes = false,
  ): SourceUnit {
    const mode = getScriptMode(path);
    const content = transpiled === null ? text : text + transpiled.code;
    const hasProbes = wantsProbes && mode !== 'unmapped';
    return this.#units.get(`${format} ${mode} ${hasProbes} ${path}`, content, () => {
      const code = transpiled?.code ?? text;
      const source = { path, code, mode, getMap: transpiled?.getMap ?? null };
      const probed = hasProbes ? addProbes(source) : null;
      if (probed === null) return this.#createUnit(source, format);
      return { ...this.#createUnit(probed, format), handlers: probed.handlers };
    });
  }

  #createUnit(source: ModuleSource, format: SourceFormat): SourceUnit {
    const { path, code } = source;
    if (format === 'module')
      return this.#module(source, rewriteEsModule(code, path, this.#assignable), 'module');
    if (source.getMap !== null) return this.#typed(source, format);
    try {
      return this.#commonJs(source);
    } catch (error) {
      // As in Node.js, a file that fails to parse as CommonJS may be an ES module if its package
      // has no "type".
      const syntax =
        format === 'detect' && MODULE_SYNTAX.test(code)
          ? tryParseEsModule(code, path, this.#assignable)
          : null;
      if (syntax === null) throw error;
      return this.#module(source, syntax, 'module');
    }
  }

  #typed(source: ModuleSource, format: SourceFormat): SourceUnit {
    const { path, code } = source;
    const syntax = MODULE_SYNTAX.test(code)
      ? rewriteEsModule(code, path, this.#assignable, true)
      : null;
    if (syntax === null || !isModuleSyntax(syntax)) return this.#commonJs(source);
    return syntax.hasTopLevelAwait || (format === 'detect' && syntax.usesImportMeta)
      ? this.#module(source, rewriteEsModule(code, path, this.#assignable), 'module')
      : this.#module(source, syntax, 'typed');
  }

  #module(source: ModuleSource, syntax: EsModuleSyntax, format: 'module' | 'typed'): SourceUnit {
    const { setter, importCall, importMeta, awaitedLoop } = syntax.helperNames;
    const isTyped = format === 'typed';
    const globals = this.#listReachable(source);
    const outer = this.#open(source, globals, syntax.helperNames, [
      importCall,
      importMeta,
      awaitedLoop,
    ]);
    const wrapper = isTyped ? `return function(${COMMONJS_PARAMETERS.join()}){` : '';
    let generator = syntax.code.slice(0, syntax.headLength);
    let scope = '';
    if (source.mode === 'debugger') {
      // The code reads `stock_1.take`, so the debugger's console needs another way to find `take`.
      const imports = `${setter}_imports`;
      const getters = [...syntax.importAccesses].map(
        ([name, read]) => `get ${name}(){return ${read}}`,
      );
      scope = `const ${imports}={__proto__:null},${imports}_add=({}).constructor.setPrototypeOf;with(${imports})`;
      generator += `${imports}_add(${imports},{__proto__:null,${getters.join()}});`;
    }
    const bind = createScript(source, {
      filename: isTyped ? source.path : pathToFileURL(source.path).href,
      head: `${outer}${wrapper}${scope}return (${generator}`,
      body: syntax.code.slice(syntax.headLength, -'\n}'.length),
      tail: `\n${exposeVariables(source, setter)}})${isTyped ? '}' : ''}})`,
      shifts: syntax.shifts,
    });
    return { format, syntax, globals, bind };
  }

  /** A process builds a global only if it is passed to a file, or if `globalThis` is used. */
  #listReachable({ code, mode }: ModuleSource): readonly string[] {
    if (mode === 'debugger' || HIDDEN_NAMES.test(code)) return this.#globals;
    return this.#globals.filter((name) => name === 'globalThis' || code.includes(name));
  }

  /** Generates the start of the function that receives the process's globals. */
  #open(
    source: ModuleSource,
    globals: readonly string[],
    { setter, globalObject }: HelperNames,
    helpers: readonly string[],
  ): string {
    const { code, mode } = source;
    // V8 discards the parameters that no inner function uses, even for a debugger.
    const retained = mode === 'debugger' ? `()=>[${globals.join()}];` : '';
    const probe = 'handlers' in source ? [PROBE] : [];
    const parameters = [...probe, ...globals, setter, ...helpers].join();
    return `(function(${parameters}){const ${globalObject}=globalThis;${retained}${this.#setterFor(code, setter)}`;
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

  #commonJs(source: ModuleSource): SourceUnit {
    const { path } = source;
    const code = source.code.replace(/^#!/, '//');
    const helperNames = pickHelperNames(code);
    const { setter, importCall } = helperNames;
    const callsImport = IMPORT_CALL.test(code) && IMPORT_CALL.test(code.replace(COMMENTS, ''));
    const needsEdits =
      callsImport || mayAssignGlobal(code, this.#assignable, source.mode === 'unmapped');
    const edits = needsEdits ? rewriteCommonJs(code, path, this.#assignable) : null;
    const globals = this.#listReachable(source);
    try {
      const bind = createScript(source, {
        filename: path,
        head: `${this.#open(source, globals, helperNames, [importCall])}return (function(${COMMONJS_PARAMETERS.join()}){`,
        body: edits?.toString() ?? code,
        tail: `\n${exposeVariables(source, setter)}})})`,
        shifts: edits?.listShifts() ?? [],
      });
      return { format: 'commonjs', syntax: null, globals, bind };
    } catch (error) {
      // Recompile without the wrapper, so that V8 reports the syntax error as it would in Node.js.
      compileFunction(code, COMMONJS_PARAMETERS, { filename: path });
      throw error;
    }
  }
}

/** Rewrites `import()` and assignments to globals, so that they reach the process. */
function rewriteCommonJs(source: string, path: string, globals: ReadonlySet<string>): Edits | null {
  const edits = new Edits(source);
  try {
    const program = parseProgram(source, path, 'script');
    const rewriter = new BodyRewriter(
      edits,
      pickHelperNames(source),
      new Map(),
      omitDeclared(globals, program),
    );
    for (const node of program.body) rewriter.visit(node);
  } catch {
    return null; // V8 reports the syntax error when it compiles the source.
  }
  return edits;
}

function tryParseEsModule(
  source: string,
  path: string,
  globals: ReadonlySet<string>,
): EsModuleSyntax | null {
  try {
    const syntax = rewriteEsModule(source, path, globals);
    return isModuleSyntax(syntax) ? syntax : null;
  } catch {
    return null;
  }
}
