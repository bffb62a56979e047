// Reads the public API from the declarations that the package ships.
import ts from 'typescript';

import { bundleDeclarations } from '../build/declarations.mjs';
import { API_ENTRIES } from '../build/entries.mjs';

const KINDS = [
  [ts.SymbolFlags.Class, 'class'],
  [ts.SymbolFlags.Function, 'function'],
  [ts.SymbolFlags.Variable, 'constant'],
];

/**
 * Returns the exports of each entry point, and the source of every declaration that they refer to,
 * without comments. Both are sorted by name, so moving code does not change the result.
 */
export async function readApi(root) {
  const program = createProgram(await bundleDeclarations(root));
  const checker = program.getTypeChecker();
  const entries = API_ENTRIES.map((entry) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(`/${entry}.d.ts`));
    return {
      name: entry === 'index' ? 'splitbrain' : `splitbrain/${entry}`,
      exports: checker
        .getExportsOfModule(module)
        .map((symbol) => describeExport(symbol, checker))
        .sort(byName),
    };
  });
  return { entries: entries.sort(byName), declarations: listDeclarations(program) };
}

const byName = (a, b) => a.name.localeCompare(b.name, 'en');

function createProgram(files) {
  const read = (path) => files.get(path.slice(1));
  return ts.createProgram(
    [...files.keys()].map((file) => `/${file}`),
    { noLib: true, types: [], moduleResolution: ts.ModuleResolutionKind.Bundler },
    {
      ...ts.createCompilerHost({}),
      fileExists: (path) => read(path) !== undefined,
      getSourceFile: (path, options) => ts.createSourceFile(path, read(path), options, true),
    },
  );
}

function describeExport(symbol, checker) {
  const target = checker.getAliasedSymbol(symbol);
  const [specifier] = symbol.declarations;
  const tags = [symbol, target].flatMap((one) => one.getJsDocTags(checker));
  return {
    name: symbol.name,
    /** The name in the declarations, which differs if two types have the same name. */
    declaredName: target.name,
    kind: (!specifier.isTypeOnly && KINDS.find(([flag]) => target.flags & flag)?.[1]) || 'type',
    comment: ts.displayPartsToString(target.getDocumentationComment(checker)),
    signature: formatSignature(symbol.name, target, checker),
    throws: tags
      .filter(({ name }) => name === 'throws')
      .map(({ text }) => ts.displayPartsToString(text)),
    examples: tags
      .filter(({ name }) => name === 'example')
      .map(({ text }) => ts.displayPartsToString(text).replaceAll(/^```\w*\n|\n```$/g, '')),
  };
}

/**
 * Returns the declaration of a value as a user can use it, without comments or protected members.
 */
function formatSignature(name, target, checker) {
  const printer = ts.createPrinter({ removeComments: true });
  const print = (node) =>
    printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile()).replace(/^declare /, '');
  const [first] = target.declarations;
  if (ts.isVariableDeclaration(first)) {
    const type = checker.getTypeOfSymbol(target).aliasSymbol?.declarations?.[0].type;
    const isFunction = type !== undefined && ts.isFunctionTypeNode(type);
    // The type of a table of presets repeats all of its data, so show only its keys.
    const members = first.type?.members ?? [];
    if (members.length > 0 && members.every(ts.isPropertySignature))
      return `const ${name}: { ${members.map((one) => one.name.getText()).join(', ')} };`;
    return `const ${name}: ${print(isFunction ? type : (first.type ?? first.initializer))};`
      .replaceAll(/\[\s+|\s+\]|,\s*\n\s*/g, (text) => (text[0] === ',' ? ', ' : text.trim()))
      .replaceAll('    ', '  ');
  }
  return target.declarations
    .map(print)
    .join('\n')
    .replaceAll(/(?<=^(?:function|class) )[\w$]+/gm, name)
    .replaceAll(/^ {4}(?:#private|private |protected ).*\n/gm, '')
    .replaceAll('    ', '  ');
}

function listDeclarations(program) {
  const printer = ts.createPrinter({ removeComments: true });
  const declarations = program.getSourceFiles().flatMap((file) =>
    file.statements
      .filter((node) => !ts.isImportDeclaration(node) && !ts.isExportDeclaration(node))
      .map((node) => ({
        name: (node.name ?? node.declarationList.declarations[0].name).text,
        source: printer.printNode(ts.EmitHint.Unspecified, node, file),
      })),
  );
  return [...new Set(declarations.sort(byName).map(({ source }) => source))];
}
