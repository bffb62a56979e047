// Builds the type declarations: one file for each public entry point, and one file that they share.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { rolldown } from 'rolldown';
import { dts } from 'rolldown-plugin-dts';
import ts from 'typescript';

import { API_ENTRIES } from './entries.mjs';

const toDeclaration = (file) => file.replace(/\.[jt]s$/, '.d.ts');
const toSource = (file) => file.replace(/\.d\.ts$/, '.ts');

/** Writes the declarations to `dist`. */
export async function buildDeclarations(root) {
  // TypeScript reads the second copy as CommonJS, because of the package.json in its folder.
  for (const [file, text] of await bundleDeclarations(root))
    for (const folder of ['dist', 'dist/commonjs']) {
      mkdirSync(dirname(join(root, folder, file)), { recursive: true });
      writeFileSync(join(root, folder, file), text);
    }
}

/** Returns the declaration files by name. They contain only what an export refers to. */
export async function bundleDeclarations(root) {
  const entries = API_ENTRIES.map((name) => [name, join(root, 'src', 'api', `${name}.ts`)]);
  const program = createProgram(
    root,
    entries.map(([, file]) => file),
  );
  const bundle = await rolldown({
    input: Object.fromEntries(entries.map(([name, file]) => [`${name}.d`, toDeclaration(file)])),
    external: /^(?![./]|\w:[\\/])/,
    checks: { pluginTimings: false },
    experimental: { attachDebugInfo: 'none' },
    plugins: [
      {
        name: 'emit-declarations',
        resolveId: {
          order: 'pre',
          handler: (path, importer) =>
            importer === undefined ? path : toDeclaration(resolve(dirname(importer), path)),
        },
        load: (file) => emitDeclaration(program, toSource(file)),
      },
      dts({ dtsInput: true, tsconfig: false }),
    ],
  });
  const { output } = await bundle.generate({
    codeSplitting: { groups: [{ name: 'shared.d', minShareCount: 2 }] },
    chunkFileNames: '[name].ts',
    minifyInternalExports: false,
  });
  return new Map(
    output.map(({ fileName, code, isEntry, facadeModuleId }) => {
      // The plugin moves some comments to the end of the previous line, where editors ignore them.
      const text = code.replaceAll(/(?<=[;,{]) (?=\/\*\*)/g, '\n  ');
      const source = isEntry && program.getSourceFile(toSource(facadeModuleId));
      return [fileName, source ? restoreExportList(text, source, program.getTypeChecker()) : text];
    }),
  );
}

/** Bundling loses the `@deprecated` comment and the `type` modifier of a re-export. */
function restoreExportList(text, source, checker) {
  const exports = checker.getExportsOfModule(checker.getSymbolAtLocation(source));
  const restore = (item) => {
    const specifier = item.replace(/^type /, '');
    const [node] = exports.find(({ name }) => name === specifier.split(' ').at(-1)).declarations;
    const statement = ts.findAncestor(node, ts.isExportDeclaration);
    const tag = statement && ts.getJSDocDeprecatedTag(statement);
    const comment = tag
      ? `  /** @deprecated ${ts.getTextOfJSDocComment(tag.comment) ?? ''} */\n`
      : '';
    return `${comment}  ${ts.isTypeOnlyExportDeclaration(node) ? 'type ' : ''}${specifier},\n`;
  };
  return text.replace(
    /^export \{ (.*) \};$/m,
    (_, list) => `export {\n${list.split(', ').map(restore).join('')}};\n`,
  );
}

/** `npm run typecheck` reports type errors. Skipping the check here makes the build fast. */
function createProgram(root, files) {
  const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), ts.sys.readFile);
  const { options } = ts.convertCompilerOptionsFromJson(config.compilerOptions, root);
  return ts.createProgram(files, {
    ...options,
    noCheck: true,
    noEmit: false,
    declaration: true,
    emitDeclarationOnly: true,
    stripInternal: true,
    // The bundler asks for files in any order, which would otherwise decide the order of unions.
    stableTypeOrdering: true,
  });
}

function emitDeclaration(program, file) {
  let text;
  const { diagnostics } = program.emit(
    program.getSourceFile(file),
    (_, emitted) => (text = emitted),
    undefined,
    true,
    { afterDeclarations: [eraseInternalTypes(program.getTypeChecker())] },
  );
  if (diagnostics.length > 0)
    throw new Error(ts.formatDiagnostics(diagnostics, ts.createCompilerHost({})));
  return text;
}

/**
 * `stripInternal` removes the declarations tagged `@internal`, but not the references to them.
 * This replaces each reference with `any`, so a program that reaches into the engine through a
 * public class still compiles.
 */
function eraseInternalTypes(checker) {
  const isInternal = (name) => {
    // The compiler attaches the symbol to the names that it writes for inferred types.
    const symbol = name.symbol ?? checker.getSymbolAtLocation(ts.getOriginalNode(name));
    const target = symbol?.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    return target?.getJsDocTags().some((tag) => tag.name === 'internal') ?? false;
  };
  return (context) => {
    const visit = (node) => {
      if (ts.isImportSpecifier(node) && isInternal(node.name)) return undefined;
      const name = node.typeName ?? node.qualifier;
      if (name !== undefined && isInternal(name))
        return ts.factory.createKeywordTypeNode(ts.SyntaxKind.AnyKeyword);
      return ts.visitEachChild(node, visit, context);
    };
    return visit;
  };
}
