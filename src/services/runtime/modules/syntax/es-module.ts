// Overview: Rewrites an ES module as a generator function, so that the loader can link it once for
// each process.

import {
  type ExportDefaultDeclaration,
  type ExportNamedDeclaration,
  type Identifier,
  type ImportAttribute,
  type ImportDeclaration,
  type Literal,
  type Node,
  type Program,
  type VariableDeclaration,
} from 'acorn';

import { AmbientGuard } from '../../../../sim/index.ts';
import { disposesExportedResources } from '../host-loader.ts';
import type { ImportAttributes } from '../module-formats.ts';
import { omitDeclared } from './assigned-globals.ts';
import { patternNames } from './declared-names.ts';
import { Edits, type Shift } from './edits.ts';
import { parseProgram } from './parse.ts';
import { BodyRewriter, type HelperNames } from './rewrite-body.ts';

/** A module that this module imports. */
export interface ModuleRequest {
  readonly specifier: string;
  readonly attributes: ImportAttributes;
  /** True for `import source`, whose value is the export `default`. */
  readonly isSource: boolean;
}

/** A re-export from another module. An `imported` of `*` means the whole namespace. */
interface ForwardedExport {
  readonly name: string;
  readonly request: number;
  readonly imported: string;
}

/**
 * An ES module rewritten as a generator function, with the metadata that the loader needs to link
 * it.
 */
export interface EsModuleSyntax {
  /**
   * Source of the generator, which is asynchronous if the module has a top-level `await`. Its first
   * step passes a getter for each local export to its first argument, and its second runs the
   * module. Line numbers are preserved.
   */
  readonly code: string;
  /** Number of generated characters before the file's first column. */
  readonly headLength: number;
  readonly shifts: readonly Shift[];
  /** The expression that replaces each imported name. */
  readonly importAccesses: ReadonlyMap<string, string>;
  /** In source order. The generator takes one further argument for each. */
  readonly requests: readonly ModuleRequest[];
  /** Imported names, which are checked before anything runs. */
  readonly imports: readonly {
    readonly request: number;
    readonly name: string;
  }[];
  /** Names of the local exports. */
  readonly exports: readonly string[];
  readonly forwarded: readonly ForwardedExport[];
  /** Indexes into `requests` of the `export * from` declarations. */
  readonly stars: readonly number[];
  /** True if the file has an `import` or `export` declaration, even an empty one. */
  readonly hasDeclarations: boolean;
  readonly hasTopLevelAwait: boolean;
  readonly usesImportMeta: boolean;
  /** True for `export default function () {}`, whose `name` must be `default`. */
  readonly hasUnnamedDefault: boolean;
  readonly helperNames: HelperNames;
}

/** Returns true if the file uses syntax that is valid only in an ES module. */
export const isModuleSyntax = (syntax: EsModuleSyntax): boolean =>
  syntax.hasDeclarations || syntax.hasTopLevelAwait || syntax.usesImportMeta;

/** Picks names for the injected helpers that do not occur in the source. */
export function pickHelperNames(source: string): HelperNames {
  const free = (name: string): string => {
    let candidate = name;
    while (source.includes(candidate)) candidate += '_';
    return candidate;
  };
  return {
    setter: free('set_globals'),
    globalObject: free('global_object'),
    importCall: free('import_call'),
    importMeta: free('import_meta'),
    link: free('link_exports'),
  };
}

/**
 * With `yieldsRequests`, the generator also yields the index of each request at the place of its
 * declaration, where a compiler would put a `require`.
 */
export function rewriteEsModule(
  source: string,
  file: string,
  globals: ReadonlySet<string>,
  yieldsRequests = false,
): EsModuleSyntax {
  return new ModuleRewriter(source, file, yieldsRequests).result(globals);
}

const ASSERT_MODULE = /^(?:node:)?assert(?:\/strict)?$/;

class ModuleRewriter {
  readonly #source: string;
  readonly #edits: Edits;
  readonly #program: Program;
  readonly #helperNames: HelperNames;
  readonly #requests: (ModuleRequest & { readonly variable: string })[] = [];
  readonly #imports: { request: number; name: string }[] = [];
  /** Maps the local name of each import to its origin. */
  readonly #origins = new Map<string, { readonly request: number; readonly name: string }>();
  /** Maps each exported name to its local name. */
  readonly #exports = new Map<string, string>();
  readonly #forwarded: ForwardedExport[] = [];
  readonly #stars: number[] = [];
  readonly #yieldsRequests: boolean;
  #hasUnnamedDefault = false;

  constructor(source: string, file: string, yieldsRequests: boolean) {
    this.#yieldsRequests = yieldsRequests;
    this.#source = source;
    this.#edits = new Edits(source);
    this.#program = parseProgram(source, file, 'module');
    this.#helperNames = pickHelperNames(source);
  }

  result(globals: ReadonlySet<string>): EsModuleSyntax {
    const { body } = this.#program;
    // Imports are hoisted, so collect them first.
    for (const node of body) {
      if (node.type === 'ImportDeclaration') this.#import(node);
      // Re-exported modules are evaluated in source order together with the imports.
      else if (node.type === 'ExportAllDeclaration' || node.type === 'ExportNamedDeclaration')
        if (node.source != null) this.#request(node.source, node.attributes);
    }
    const readers = new Map(
      [...this.#origins].map(([local, { request, name }]) => [
        local,
        this.#formatImportAccess(request, name),
      ]),
    );
    const rewriter = new BodyRewriter(
      this.#edits,
      this.#helperNames,
      readers,
      omitDeclared(globals, this.#program),
    );
    for (const [local, { request }] of this.#origins)
      if (ASSERT_MODULE.test(this.#requests[request]!.specifier)) rewriter.assertions.add(local);
    for (const node of body) {
      if (node.type === 'ImportDeclaration') continue;
      if (node.type === 'ExportNamedDeclaration') {
        this.#exportNamed(node);
        if (node.declaration != null) rewriter.visit(node.declaration);
      } else if (node.type === 'ExportAllDeclaration') {
        const request = this.#request(node.source, node.attributes);
        if (node.exported == null) this.#stars.push(request);
        else this.#forwarded.push({ name: getName(node.exported), request, imported: '*' });
        this.#removeDeclaration(node, request);
      } else if (node.type === 'ExportDefaultDeclaration') {
        this.#exportDefault(node, () => {
          rewriter.visit(node.declaration);
        });
      } else rewriter.visit(node);
    }
    for (const node of body)
      if (node.type === 'VariableDeclaration' && node.kind.endsWith('using')) this.#using(node);
    return this.#emit(rewriter, readers);
  }

  /** Declares an exported resource with `const`, if Node.js would not dispose of it either. */
  #using({ kind, start, declarations }: VariableDeclaration): void {
    const locals = new Set(this.#exports.values());
    const exported = declarations.filter(({ id }) => locals.has((id as Identifier).name));
    if (exported.length === 0 || AmbientGuard.runUnguarded(disposesExportedResources)) return;
    for (const [index, declaration] of declarations.entries()) {
      this.#edits.blank(declarations[index - 1]?.end ?? start, declaration.start, ';');
      this.#edits.insert(declaration.start, exported.includes(declaration) ? 'const ' : `${kind} `);
    }
  }

  #emit(
    { hasTopLevelAwait, usesImportMeta, assertions }: BodyRewriter,
    importAccesses: ReadonlyMap<string, string>,
  ): EsModuleSyntax {
    const localExports: string[] = [];
    const getters: string[] = [];
    for (const [name, local] of this.#exports) {
      const origin = this.#origins.get(local);
      if (origin === undefined) {
        localExports.push(name);
        // A plain key `__proto__` would set the prototype.
        getters.push(`[${JSON.stringify(name)}]:()=>${local}`);
      } else this.#forwarded.push({ name, request: origin.request, imported: origin.name });
    }
    const { link } = this.#helperNames;
    const parameters = [link, ...this.#requests.map(({ variable }) => variable)].join();
    const variables = assertions.size === 0 ? '' : `let ${[...assertions].join()};`;
    const start = `${hasTopLevelAwait ? 'async ' : ''}function*(${parameters}){'use strict';${variables}${link}({__proto__:null,${getters.join()}});yield;`;
    return {
      code: `${start}${this.#edits.toString().replace(/^#!/, '//')}\n}`,
      headLength: start.length,
      shifts: this.#edits.listShifts(),
      importAccesses,
      requests: this.#requests,
      imports: this.#imports,
      exports: localExports,
      forwarded: this.#forwarded,
      stars: this.#stars,
      hasDeclarations: this.#program.body.some(({ type }) => /^(?:Import|Export)/.test(type)),
      hasTopLevelAwait,
      usesImportMeta,
      hasUnnamedDefault: this.#hasUnnamedDefault,
      helperNames: this.#helperNames,
    };
  }

  #request(from: Literal, clause: readonly ImportAttribute[], isSource = false): number {
    const specifier = String(from.value);
    const attributes = Object.fromEntries(
      clause.map(({ key, value }) => [getName(key), String(value.value)]),
    );
    const known = this.#requests.findIndex(
      (request) =>
        request.specifier === specifier &&
        request.isSource === isSource &&
        JSON.stringify(request.attributes) === JSON.stringify(attributes),
    );
    if (known !== -1) return known;
    // The variable is named after the file, as TypeScript does, so that errors read
    // `(0 , stock_1.take) is not a function`.
    const base = specifier
      .replace(/^(data):[^]*/, '$1')
      .replace(/\.\w+$/, '')
      .replace(/^.*\//, '');
    let variable = `${base.replace(/\W+/g, '_').replace(/^(?=\d|$)/, '_')}_${this.#requests.length + 1}`;
    while (this.#source.includes(variable)) variable += '_';
    return this.#requests.push({ specifier, attributes, isSource, variable }) - 1;
  }

  #formatImportAccess(request: number, name: string): string {
    const { variable } = this.#requests[request]!;
    if (name === '*') return `${variable}["*"]`;
    return /^[A-Za-z_$][\w$]*$/.test(name)
      ? `${variable}.${name}`
      : `${variable}[${JSON.stringify(name)}]`;
  }

  #import(node: ImportDeclaration): void {
    const isSource = node.specifiers.some((specifier) => 'phase' in specifier);
    const request = this.#request(node.source, node.attributes, isSource);
    for (const specifier of node.specifiers) {
      const name =
        specifier.type === 'ImportNamespaceSpecifier'
          ? '*'
          : specifier.type === 'ImportDefaultSpecifier'
            ? 'default'
            : getName(specifier.imported);
      this.#origins.set(specifier.local.name, { request, name });
      if (name !== '*') this.#imports.push({ request, name });
    }
    this.#removeDeclaration(node, request);
  }

  #removeDeclaration({ start, end }: Node, request: number): void {
    if (this.#yieldsRequests && request !== -1) this.#edits.insert(start, `;yield ${request}`);
    this.#edits.blank(start, end, ';');
  }

  #exportNamed(node: ExportNamedDeclaration): void {
    const { declaration, source } = node;
    if (declaration != null) {
      const names =
        declaration.type === 'VariableDeclaration'
          ? declaration.declarations.flatMap(({ id }) => patternNames(id))
          : [declaration.id.name];
      for (const name of names) this.#exports.set(name, name);
      this.#edits.blank(node.start, declaration.start);
      return;
    }
    const request = source == null ? -1 : this.#request(source, node.attributes);
    for (const { exported, local } of node.specifiers) {
      if (request === -1) this.#exports.set(getName(exported), getName(local));
      else this.#forwarded.push({ name: getName(exported), request, imported: getName(local) });
    }
    this.#removeDeclaration(node, request);
  }

  #exportDefault(node: ExportDefaultDeclaration, visit: () => void): void {
    const { declaration } = node;
    const isFunction = declaration.type === 'FunctionDeclaration';
    if ((isFunction || declaration.type === 'ClassDeclaration') && declaration.id != null) {
      this.#exports.set('default', declaration.id.name);
      this.#edits.blank(node.start, declaration.start);
      visit();
      return;
    }
    // The variables of imports end in a number, as in `default_1` for './default.js'.
    let local = 'default_export';
    while (this.#source.includes(local)) local += '_';
    this.#exports.set('default', local);
    if (isFunction) {
      // The function is hoisted like any other declaration.
      this.#hasUnnamedDefault = true;
      this.#edits.blank(node.start, declaration.start);
      this.#edits.insert(this.#source.indexOf('(', declaration.start), ` ${local}`);
      visit();
      return;
    }
    // Wrapping it in an object literal gives an anonymous function or class the name `default`, as
    // the specification requires.
    const keyword = /^export(?:\s|\/\*[^]*?\*\/|\/\/.*\n)*default/.exec(
      this.#source.slice(node.start),
    )!;
    this.#edits.replace(node.start, node.start + keyword[0].length, `const ${local}={default:`);
    visit();
    const end = this.#source[node.end - 1] === ';' ? node.end - 1 : node.end;
    this.#edits.insert(end, `}.default${end === node.end ? ';' : ''}`);
  }
}

const getName = (node: Identifier | Literal): string =>
  node.type === 'Identifier' ? node.name : String(node.value);
