// Reads the public API from the declarations that the package ships.
import { join } from 'node:path';
import * as ts from 'typescript-native/ast';
import { API, ModuleResolutionKind, SymbolFlags } from 'typescript-native/sync';

import { bundleDeclarations } from '../build/declarations.mjs';
import { API_ENTRIES } from '../build/entries.mjs';
import { compileVirtualFiles } from '../build/virtual-program.mjs';

const KINDS = [
  [SymbolFlags.Class, 'class'],
  [SymbolFlags.Function, 'function'],
  [SymbolFlags.Variable, 'constant'],
];

/**
 * Returns the exports of each entry point, and the source of every declaration that they refer to,
 * without comments. Both are sorted by name, so moving code does not change the result.
 */
export async function readApi(root) {
  const locate = (file) => join(root, 'api', file);
  const files = [...(await bundleDeclarations(root))].map(([file, text]) => [
    locate(file),
    // The compiler would return a link as plain text.
    text.replaceAll(/\{@link ([^}]+)\}/g, '`$1`'),
  ]);
  using api = new API();
  const options = { noLib: true, types: [], moduleResolution: ModuleResolutionKind.Bundler };
  const { program, checker } = compileVirtualFiles(api, files, options);
  const printNode = (node) => api.printer.printNode(node);
  const entries = API_ENTRIES.map((entry) => {
    const module = checker.getSymbolOfSourceFile(locate(`${entry}.d.ts`));
    return {
      name: entry === 'index' ? 'splitbrain' : `splitbrain/${entry}`,
      exports: checker
        .getExportsOfModule(module)
        .map((symbol) => describeExport(symbol, checker, printNode))
        .sort(byName),
    };
  });
  const sources = files.map(([path]) => program.getSourceFile(path));
  return { entries: entries.sort(byName), declarations: listDeclarations(sources, printNode) };
}

const byName = (a, b) => a.name.localeCompare(b.name, 'en');

function describeExport(symbol, checker, printNode) {
  const target = checker.getAliasedSymbol(symbol);
  const specifier = symbol.declarations[0].resolve();
  const tags = [symbol, target].flatMap((one) => one.getJsDocTags(checker));
  return {
    name: symbol.name,
    /** The name in the declarations, which differs if two types have the same name. */
    declaredName: target.name,
    kind: (!specifier.isTypeOnly && KINDS.find(([flag]) => target.flags & flag)?.[1]) || 'type',
    comment: target.getDocumentationComment(checker),
    signature: formatSignature(symbol.name, target, checker, printNode),
    throws: tags.filter(({ name }) => name === 'throws').map(({ text }) => text),
    examples: tags
      .filter(({ name }) => name === 'example')
      .map(({ text }) => text.replaceAll(/^```\w*\n|\n```$/g, '')),
  };
}

/**
 * Returns the declaration of a value as a user can use it, without comments or protected members.
 */
function formatSignature(name, target, checker, printNode) {
  const print = (node) => printNode(node).replace(/^declare /, '');
  const declarations = target.declarations.map((handle) => handle.resolve());
  const [first] = declarations;
  if (ts.isVariableDeclaration(first)) {
    const type = checker.getTypeOfSymbol(target).getAliasSymbol()?.declarations[0]?.resolve().type;
    const isFunction = type !== undefined && ts.isFunctionTypeNode(type);
    // The type of a table of presets repeats all of its data, so show only its keys.
    const members = first.type?.members ?? [];
    if (members.length > 0 && members.every(ts.isPropertySignatureDeclaration))
      return `const ${name}: { ${members.map((one) => one.name.getText()).join(', ')} };`;
    return `const ${name}: ${print(isFunction ? type : (first.type ?? first.initializer))};`
      .replaceAll(/\[\s+|\s+\]|,\s*\n\s*/g, (text) => (text[0] === ',' ? ', ' : text.trim()))
      .replaceAll('    ', '  ');
  }
  return declarations
    .map(print)
    .join('\n')
    .replaceAll(/(?<=^(?:function|class) )[\w$]+/gm, name)
    .replaceAll(/^ {4}(?:#private|private |protected ).*\n/gm, '')
    .replaceAll('    ', '  ');
}

function listDeclarations(files, printNode) {
  const declarations = files.flatMap((file) =>
    file.statements
      .filter((node) => !ts.isImportDeclaration(node) && !ts.isExportDeclaration(node))
      .map((node) => ({
        name: (node.name ?? node.declarationList.declarations[0].name).text,
        source: printNode(node),
      })),
  );
  return [...new Set(declarations.sort(byName).map(({ source }) => source))];
}
