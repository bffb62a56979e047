// Writes out the types that are inferred from zod schemas, so that users need not install zod.
import { join } from 'node:path';
import * as ts from 'typescript-native/ast';
import { API, ModuleResolutionKind, NodeBuilderFlags } from 'typescript-native/sync';

import { compileVirtualFiles } from './virtual-program.mjs';

const INFERRED = /^z\.infer<typeof ([\w$]+)>$/;
const FORMAT =
  NodeBuilderFlags.NoTruncation |
  NodeBuilderFlags.InTypeAlias |
  NodeBuilderFlags.MultilineObjectLiterals;
const OPTIONS = {
  strict: true,
  exactOptionalPropertyTypes: true,
  types: [],
  lib: ['lib.es2022.d.ts'],
  moduleResolution: ModuleResolutionKind.Bundler,
};

/** Returns a declaration file without its schemas and its import of zod. */
export function expandSchemaTypes(root, text) {
  if (!text.includes('"zod"')) return text;
  using api = new API();
  const path = join(root, 'bundled.d.ts');
  const { program, checker } = compileVirtualFiles(api, [[path, text]], OPTIONS);
  const file = program.getSourceFile(path);
  const getSchemaName = (node) =>
    ts.isTypeAliasDeclaration(node) ? INFERRED.exec(node.type.getText())?.[1] : undefined;
  const schemas = new Set(file.statements.map(getSchemaName));
  const rewrite = (node) => {
    if (ts.isImportDeclaration(node) && node.moduleSpecifier.text === 'zod') return '';
    if (ts.isVariableStatement(node) && schemas.has(node.declarationList.declarations[0].name.text))
      return '';
    if (getSchemaName(node) === undefined) return node.getFullText();
    const type = checker.typeToTypeNode(checker.getTypeAtLocation(node.name), file, FORMAT);
    const printed = api.printer.printNode(type);
    return `${text.slice(node.pos, node.type.pos)} ${printed};`;
  };
  const expanded = `${file.statements.map(rewrite).join('')}\n`;
  const [rest] = /^.*(?:\bz\.\w|"zod).*$/m.exec(expanded) ?? [];
  if (rest !== undefined)
    throw new Error(
      `a public type refers to zod: ${rest.trim()}\nDeclare it as \`type Name = z.infer<typeof schema>\`.`,
    );
  return expanded;
}
