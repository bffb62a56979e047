// Makes scripts of the joined modules, which `src/start/load.ts` runs: of a script, what V8 compiled can be kept. Each entry stays a
// module of a few lines that loads its script.
import { posix } from 'node:path';

import { parseAst } from 'rolldown/parseAst';

const LOADER = 'start/load.js';
const PARAMETERS = '__load, __import, __url, __foreign';

/** The script of an entry. */
export const scriptOf = (entry) => `entry-${entry.replaceAll('/', '-')}.js`;

/** A plugin for the bundler, whose files all lie in one folder. `doors`: the entries that are imported or started by their names. */
export function asScripts(doors) {
  return {
    name: 'as-scripts',
    generateBundle(_, files) {
      const chunks = Object.values(files).filter(({ type }) => type === 'chunk');
      refuseCycles(chunks);
      for (const chunk of chunks) {
        const script = scriptFrom(chunk);
        const isDoor = chunk.isEntry && doors.includes(chunk.name);
        if (!isDoor && (script.waits || script.foreign.length > 0))
          throw new Error(`${chunk.fileName}: only an entry may await, or import others' modules`);
        if (isDoor)
          this.emitFile({
            type: 'asset',
            fileName: `${chunk.name}.js`,
            source: door(chunk, script),
          });
        chunk.code = script.code;
      }
    },
  };
}

/** A script takes what it imports when it begins: whoever it imports from has to be done by then. */
function refuseCycles(chunks) {
  const imports = new Map(chunks.map(({ fileName, imports }) => [fileName, imports]));
  const done = new Set();
  const visit = (file, way) => {
    if (way.includes(file))
      throw new Error(`files import each other: ${[...way, file].join(', ')}`);
    if (done.has(file)) return;
    for (const imported of imports.get(file) ?? []) visit(imported, [...way, file]);
    done.add(file);
  };
  for (const file of imports.keys()) visit(file, []);
}

/** No line moves: the source map holds as it is. */
function scriptFrom({ code, fileName }) {
  const program = parseAst(code);
  const edits = [];
  const replace = ({ start, end }, text) => edits.push({ start, end, text });
  const foreign = [];
  const exported = [];
  for (const node of program.body)
    if (node.type === 'ImportDeclaration') replace(node, importText(node, foreign));
    else if (node.type.startsWith('Export')) {
      if (node.type !== 'ExportNamedDeclaration' || node.declaration || node.source)
        throw new Error(`${fileName}: expected exports in one list`);
      exported.push(...node.specifiers.map(({ local, exported }) => [exported.name, local.name]));
      replace(node, '');
    }
  let waits = false;
  const variables = variablesOf(program);
  const changeable = new Set(
    exported.map(([, local]) => local).filter((one) => variables.has(one)),
  );
  visit(program, false, (node, isInFunction) => {
    if (node.type === 'MetaProperty' && node.meta.name === 'import') replace(node, '({url:__url})');
    else if (node.type === 'ImportExpression') {
      const { value } = node.source;
      if (isOwn(value)) replace(node, `(async () => __load(${nameOf(value)}))()`);
      else replace({ start: node.start, end: node.start + 'import'.length }, '__import');
    } else if (node.type === 'AwaitExpression' || node.await === true) waits ||= !isInFunction;
    else if (isInFunction && changeable.has(assignedBy(node)))
      throw new Error(
        `${fileName}: ${assignedBy(node)} is exported, and importers miss its changes`,
      );
  });
  let at = 0;
  let body = '';
  for (const { start, end, text } of edits.sort((one, other) => one.start - other.start)) {
    body += code.slice(at, start) + text;
    at = end;
  }
  const head = `(${waits ? 'async ' : ''}function (${PARAMETERS}) { 'use strict';`;
  const tail = `return { ${exported.map(([name, local]) => `${name}: ${local}`).join(', ')} }; })`;
  return { code: `${head}${body}${code.slice(at)}\n${tail};\n`, waits, foreign };
}

const isOwn = (specifier) => typeof specifier === 'string' && specifier.startsWith('./');
const nameOf = (specifier) => JSON.stringify(specifier.replace('./', ''));

function importText({ source: { value }, specifiers }, foreign) {
  const isLoaded = isOwn(value) || value.startsWith('node:');
  if (!isLoaded) foreign.push(value);
  const from = isLoaded ? `__load(${nameOf(value)})` : `__foreign[${JSON.stringify(value)}]`;
  const named = specifiers.filter(({ type }) => type === 'ImportSpecifier');
  const wholes = specifiers.filter(({ type }) => type !== 'ImportSpecifier');
  const fields = named.map(({ imported, local }) => `${imported.name}: ${local.name}`);
  const patterns = [`{ ${fields.join(', ')} }`, ...wholes.map(({ local }) => local.name)];
  return `const ${patterns.map((pattern) => `${pattern} = ${from}`).join(', ')};`;
}

function variablesOf({ body }) {
  const declared = body.filter(
    ({ type, kind }) => type === 'VariableDeclaration' && kind !== 'const',
  );
  return new Set(declared.flatMap(({ declarations }) => declarations.map(({ id }) => id.name)));
}

function assignedBy({ type, left, argument }) {
  if (type === 'AssignmentExpression') return left.name;
  return type === 'UpdateExpression' ? argument.name : undefined;
}

function visit(node, isInFunction, onNode) {
  if (node === null || typeof node !== 'object') return;
  if (typeof node.type === 'string') onNode(node, isInFunction);
  const isInner = isInFunction || /Function/.test(node.type ?? '');
  for (const child of Object.values(node)) visit(child, isInner, onNode);
}

function door({ name, exports }, { waits, foreign }) {
  const loader = posix.relative(posix.dirname(name), LOADER);
  const given = foreign.map((specifier, at) => `'${specifier}': foreign${at}`).join(', ');
  const loaded = `${waits ? 'await ' : ''}__load('${scriptOf(name)}', { ${given} })`;
  return [
    ...foreign.map((specifier, at) => `import * as foreign${at} from '${specifier}';`),
    `import { load as __load } from '${loader.startsWith('.') ? loader : `./${loader}`}';`,
    '',
    exports.length === 0 ? `${loaded};` : `export const { ${exports.join(', ')} } = ${loaded};`,
    '',
  ].join('\n');
}
