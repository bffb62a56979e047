// Makes scripts of the joined modules, which `src/start/load.ts` runs: of a script, what V8 compiled can be kept. Each entry stays a
// module of a few lines that loads its script.
import { posix } from 'node:path';

import { parseAst } from 'rolldown/parseAst';

import { edited, namesOf, nodesIn, ownNodes } from './syntax-tree.mjs';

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
  const nodes = nodesIn(program);
  for (const node of nodes)
    if (node.type === 'MetaProperty' && node.meta.name === 'import') replace(node, '({url:__url})');
    else if (node.type === 'ImportExpression') {
      const { value } = node.source;
      if (isOwn(value)) replace(node, `(async () => __load(${nameOf(value)}))()`);
      else replace({ start: node.start, end: node.start + 'import'.length }, '__import');
    }
  const atTop = new Set(ownNodes(program));
  const variables = variablesOf(program);
  const changed = new Set(nodes.filter((node) => !atTop.has(node)).map(assignedBy));
  for (const [, local] of exported)
    if (variables.has(local) && changed.has(local))
      throw new Error(`${fileName}: ${local} is exported, and importers miss its changes`);
  const waits = [...atTop].some((node) => node.type === 'AwaitExpression' || node.await === true);
  const head = `(${waits ? 'async ' : ''}function (${PARAMETERS}) { 'use strict';`;
  const tail = `return { ${exported.map(([name, local]) => `${name}: ${local}`).join(', ')} }; })`;
  return { code: `${head}${edited(code, edits)}\n${tail};\n`, waits, foreign };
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
  return new Set(
    declared.flatMap(({ declarations }) => declarations.flatMap(({ id }) => namesOf(id))),
  );
}

function assignedBy({ type, left, argument }) {
  if (type === 'AssignmentExpression') return left.name;
  return type === 'UpdateExpression' ? argument.name : undefined;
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
