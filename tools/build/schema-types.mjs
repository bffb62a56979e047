// Writes out the types that are inferred from zod schemas, so that users need not install zod.
import { join } from 'node:path';
import ts from 'typescript';

const INFERRED = /^z\.infer<typeof ([\w$]+)>$/;
const FORMAT =
  ts.NodeBuilderFlags.NoTruncation |
  ts.NodeBuilderFlags.InTypeAlias |
  ts.NodeBuilderFlags.MultilineObjectLiterals;

/** Returns a declaration file without its schemas and its import of zod. */
export function expandSchemaTypes(root, text) {
  if (!text.includes('"zod"')) return text;
  const { file, checker } = compile(join(root, 'bundled.d.ts'), text);
  const getSchemaName = (node) =>
    ts.isTypeAliasDeclaration(node) ? INFERRED.exec(node.type.getText())?.[1] : undefined;
  const schemas = new Set(file.statements.map(getSchemaName));
  const rewrite = (node) => {
    if (ts.isImportDeclaration(node) && node.moduleSpecifier.text === 'zod') return '';
    if (ts.isVariableStatement(node) && schemas.has(node.declarationList.declarations[0].name.text))
      return '';
    if (getSchemaName(node) === undefined) return node.getFullText();
    const type = checker.typeToTypeNode(checker.getTypeAtLocation(node.name), file, FORMAT);
    const printed = ts.createPrinter().printNode(ts.EmitHint.Unspecified, type, file);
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

function compile(path, text) {
  const options = {
    strict: true,
    exactOptionalPropertyTypes: true,
    types: [],
    lib: ['lib.es2022.d.ts'],
    moduleResolution: ts.ModuleResolutionKind.Bundler,
  };
  const host = ts.createCompilerHost(options, true);
  const { readFile } = host;
  host.readFile = (name) => (join(name) === path ? text : readFile(name));
  const program = ts.createProgram([path], options, host);
  return { file: program.getSourceFile(path), checker: program.getTypeChecker() };
}
