import { extname } from 'node:path';
import { compileFunction } from 'node:vm';
import { pathToFileURL } from 'node:url';

import { AmbientGuard } from '../../../sim/index.ts';
import { getOrCreate, type BranchSite } from '../../../util/index.ts';
import { SHARED_GLOBALS } from '../isolation/shared-globals.ts';
import { PROBE } from './branches/probe-text.ts';
import { addProbes } from './branches/probes.ts';
import { ContentCache } from './content-cache.ts';
import { findModuleSyntaxError } from './host-loader.ts';
import { findErrorPosition, syntaxErrorAt, UnsupportedSyntaxError } from './module-error.ts';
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
  rewriteEsModule,
} from './syntax/es-module.ts';
import { parseProgram } from './syntax/parse.ts';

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
   * implementations of `import()` and `import.meta`.
   */
  readonly bind: (...values: unknown[]) => (...wrapper: never[]) => unknown;
  /** If the code has probes, `bind` takes their counters before all other values. */
  readonly branches?: readonly BranchSite[];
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
const IMPORT_CALL = /\bimport\s*(?:\(|\.\s*source\b|\/[*/])/;
/** JSDoc types often contain `import(…)`. Stripping comments first avoids parsing most files. */
const COMMENTS = /^[ \t]*(?:\/\*\*[^]*?\*\/|\/\/.*)[ \t]*$/gm;
/** Code can reach a name that it does not spell out through `eval` or an escape sequence. */
const HIDDEN_NAMES = /\beval\b|\\u/;
const MODULE_SYNTAX = /\b(?:import|export|await)\b/;
/** V8's messages for syntax that only an ES module can have. */
const MODULE_ONLY = /^(?:Cannot use .*import.* outside a module|Unexpected token 'export')$/;

export function getSourceFormat(path: string, findScope: () => PackageJson | null): SourceFormat {
  const letter = /\.([cm])[jt]sx?$/.exec(path)?.[1];
  if (letter !== undefined) return letter === 'm' ? 'module' : 'commonjs';
  // A package's "type" does not apply to a file with another extension.
  return (/^(?:\.[jt]sx?)?$/.test(extname(path)) ? findScope()?.type : undefined) ?? 'detect';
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

  /** `getMap` is null unless a compiler made the code. Only the user's files get probes. */
  compile(
    { path, code, getMap }: Pick<ModuleSource, 'path' | 'code' | 'getMap'>,
    text: string,
    format: SourceFormat,
    wantsProbes = false,
  ): SourceUnit {
    const mode = getScriptMode(path);
    const isCompiled = getMap !== null;
    const hasProbes = wantsProbes && mode !== 'unmapped';
    const key = `${format} ${mode} ${hasProbes} ${isCompiled} ${path}`;
    return this.#units.get(key, isCompiled ? text + code : code, () => {
      const source = { path, code, mode, getMap };
      const probed = hasProbes ? addProbes(source) : null;
      try {
        if (probed !== null)
          return { ...this.#createUnit(probed, format), branches: probed.branches };
      } catch {
        // The error must quote the code as the user wrote it.
      }
      return this.#createUnit(source, format);
    });
  }

  #createUnit(source: ModuleSource, format: SourceFormat): SourceUnit {
    if (format === 'module') return this.#module(source, this.#rewrite(source), 'module');
    if (source.getMap !== null) return this.#typed(source, format);
    try {
      return this.#commonJs(source);
    } catch (error) {
      // As in Node.js, a file that fails to parse as CommonJS may be an ES module if its package
      // has no "type".
      const isModule =
        format === 'detect' &&
        !(error instanceof UnsupportedSyntaxError) &&
        (MODULE_ONLY.test((error as Error).message) || checkModuleSyntax(source) === null);
      if (!isModule) throw error;
      return this.#module(source, this.#rewrite(source), 'module');
    }
  }

  #rewrite(source: ModuleSource, yieldsRequests = false): EsModuleSyntax {
    try {
      return rewriteEsModule(source.code, source.path, this.#assignable, yieldsRequests);
    } catch (error) {
      throw explainModuleError(source, error);
    }
  }

  #typed(source: ModuleSource, format: SourceFormat): SourceUnit {
    const syntax = MODULE_SYNTAX.test(source.code) ? this.#rewrite(source, true) : null;
    if (syntax === null || !isModuleSyntax(syntax)) return this.#commonJs(source);
    return syntax.hasTopLevelAwait || (format === 'detect' && syntax.usesImportMeta)
      ? this.#module(source, this.#rewrite(source), 'module')
      : this.#module(source, syntax, 'typed');
  }

  #module(source: ModuleSource, syntax: EsModuleSyntax, format: 'module' | 'typed'): SourceUnit {
    const { setter, importCall, importMeta } = syntax.helperNames;
    const isTyped = format === 'typed';
    const globals = this.#listReachable(source);
    const outer = this.#open(source, globals, syntax.helperNames, [importCall, importMeta]);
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
    const { path } = source;
    try {
      const bind = createScript(source, {
        filename: isTyped || path.startsWith('data:') ? path : pathToFileURL(path).href,
        head: `${outer}${wrapper}${scope}return (${generator}`,
        body: syntax.code.slice(syntax.headLength, -'\n}'.length),
        tail: `\n${exposeVariables(source, setter)}})${isTyped ? '}' : ''}})`,
        shifts: syntax.shifts,
      });
      return { format, syntax, globals, bind };
    } catch (error) {
      throw explainModuleError(source, error);
    }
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
    const probe = 'branches' in source ? [PROBE] : [];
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
    const globals = this.#listReachable(source);
    try {
      const edits = needsEdits ? rewriteCommonJs(code, path, this.#assignable) : null;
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
      throw new UnsupportedSyntaxError(path, code, error);
    }
  }
}

/** Rewrites `import()` and assignments to globals, so that they reach the process. */
function rewriteCommonJs(source: string, path: string, globals: ReadonlySet<string>): Edits {
  const edits = new Edits(source);
  const program = parseProgram(source, path, 'commonjs');
  const rewriter = new BodyRewriter(
    edits,
    pickHelperNames(source),
    new Map(),
    omitDeclared(globals, program),
  );
  for (const node of program.body) rewriter.visit(node);
  return edits;
}

function checkModuleSyntax({ code }: ModuleSource): string | null {
  return AmbientGuard.runUnguarded(() => findModuleSyntaxError(code));
}

/** V8 decides whether a module that this loader failed to compile is invalid, and words the error. */
function explainModuleError(source: ModuleSource, error: unknown): unknown {
  const { path, code } = source;
  const message = checkModuleSyntax(source);
  if (message === null) return new UnsupportedSyntaxError(path, code, error);
  const at = findErrorPosition(error);
  return at === undefined ? error : syntaxErrorAt(message, path, code, at.line, at.column);
}
