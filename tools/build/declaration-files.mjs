// Reads the declaration files that the compiler emits, and follows their imports and exports.
// TypeScript's own API could do this, but takes several times longer than the rest of the build step.
import { readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { parseAst } from 'rolldown/parseAst';

import { edited, nodesIn } from '../syntax-tree.mjs';

const INTERNAL_TYPE =
  /@internal\b(?:(?!\*\/)[^])*\*\/\s*(?:export )?(?:abstract )?(?:class|interface|type) (\w+)/g;

/** Returns the declaration file that a relative import in `importer` refers to. */
export function resolveImport(importer, path) {
  return resolve(dirname(importer), path).replace(/\.[jt]s$/, '.d.ts');
}

const isRelative = (source) => source?.value.startsWith('.') ?? false;

export class DeclarationFiles {
  #folder;
  #sourceFolder;
  #modules = new Map();

  constructor(folder, sourceFolder) {
    this.#folder = folder;
    this.#sourceFolder = sourceFolder;
  }

  /**
   * `stripInternal` removes the declarations tagged `@internal`, but not the references to them.
   * This replaces each reference with `any`, so a program that reaches into the engine through a
   * public class still compiles.
   */
  readPublic(file) {
    const { text, program } = this.#parse(file);
    const isErased = (node) => this.#refersToInternal(file, node);
    const edits = nodesIn(program, (node) => !isErased(node))
      .filter(isErased)
      .map(({ type, start, end }) =>
        type.endsWith('Specifier')
          ? { start, end: text[end] === ',' ? end + 1 : end, text: '' }
          : { start, end, text: 'any' },
      );
    return edited(text, edits);
  }

  /** Returns `{ origin, isTypeOnly }`, or undefined if `file` lacks the export. */
  findExport(file, name) {
    const { exports, internalNames, starFiles } = this.#parse(file);
    if (internalNames.has(name)) return { origin: [file, name] };
    return exports.get(name) ?? starFiles.map((star) => this.findExport(star, name)).find(Boolean);
  }

  #refersToInternal(file, node) {
    const { type, local, exported, typeName, source, qualifier } = node;
    if (type === 'ImportSpecifier') return this.#isInternal(file, local.name);
    if (type === 'ExportSpecifier') return this.#exportsInternal(file, exported.name);
    if (type === 'TSTypeReference') return this.#isInternal(file, typeName.name);
    if (type !== 'TSImportType' || !isRelative(source)) return false;
    return this.#exportsInternal(resolveImport(file, source.value), qualifier?.name);
  }

  #isInternal(file, localName) {
    const { imports, internalNames } = this.#parse(file);
    const imported = imports.get(localName);
    return imported ? this.#exportsInternal(...imported) : internalNames.has(localName);
  }

  #exportsInternal(file, name) {
    const [originFile, originName] = this.findExport(file, name)?.origin ?? [];
    if (originFile === undefined) return false;
    return originFile === file
      ? this.#isInternal(file, originName)
      : this.#exportsInternal(originFile, originName);
  }

  #parse(file) {
    if (!this.#modules.has(file)) {
      const path = relative(this.#folder, file).replace(/\.d\.ts$/, '.ts');
      this.#modules.set(file, parseModule(file, join(this.#sourceFolder, path)));
    }
    return this.#modules.get(file);
  }
}

/** An import, and the origin of an export, are a file and a name in that file. */
function parseModule(file, sourceFile) {
  const text = readFileSync(file, 'utf8');
  const program = parseAst(text, { lang: 'dts' }, file);
  const tagged = readFileSync(sourceFile, 'utf8').matchAll(INTERNAL_TYPE);
  const internalNames = new Set(Array.from(tagged, ([, name]) => name));
  const imports = new Map();
  const exports = new Map();
  const starFiles = [];
  for (const statement of program.body) {
    const { type, source, specifiers, declaration, exportKind } = statement;
    const target = isRelative(source) ? resolveImport(file, source.value) : undefined;
    if (type === 'ImportDeclaration' && target !== undefined)
      for (const { local, imported } of specifiers)
        imports.set(local.name, [target, imported?.name]);
    if (type === 'ExportAllDeclaration' && target !== undefined) starFiles.push(target);
    if (type !== 'ExportNamedDeclaration') continue;
    for (const { id } of declaration?.declarations ?? (declaration ? [declaration] : []))
      exports.set(id.name, {});
    for (const specifier of specifiers)
      exports.set(specifier.exported.name, {
        origin: source && !target ? undefined : [target ?? file, specifier.local.name],
        isTypeOnly: exportKind === 'type' || specifier.exportKind === 'type',
      });
  }
  return { text, program, internalNames, imports, exports, starFiles };
}
