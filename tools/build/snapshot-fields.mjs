// Adds a static getter to each class that a simulated world is made of. The getter reads and writes
// the fields of the class, private ones included, so that `explore` can snapshot and restore a
// world. No existing statement changes. src/search/explore/snapshot/class-fields.ts reads it.
import { existsSync } from 'node:fs';
import { join, sep } from 'node:path';

import { parseAst } from 'rolldown/parseAst';

import { edited, nodesIn } from '../syntax-tree.mjs';

const SNAPSHOT_FIELDS = `Symbol.for('splitbrain.snapshotFields')`;

/** The folders of `src` whose classes are instrumented. */
const FOLDERS = [
  'sim',
  'history',
  'resilience',
  'redis',
  'protocols',
  'scenario',
  'search/explore',
];

/** A plugin for the bundler and the test runner. `sourceDir` is the path of `src`. */
export function snapshotFields(sourceDir) {
  const prefixes = FOLDERS.map((name) => {
    const folder = join(sourceDir, name);
    // Otherwise `explore` would fall back to replay, which is up to ten times slower.
    if (!existsSync(folder))
      throw new Error(
        `${folder} does not exist: update FOLDERS in tools/build/snapshot-fields.mjs`,
      );
    return folder + sep;
  });
  return {
    name: 'snapshot-fields',
    enforce: 'pre',
    transform(code, id) {
      const file = join(id);
      if (!file.endsWith('.ts') || !prefixes.some((prefix) => file.startsWith(prefix))) return null;
      if (!/\bclass\b/.test(code)) return null;
      // The getter goes before the closing brace, so no line moves and source maps stay valid.
      const edits = nodesIn(parseAst(code, { lang: 'ts' }, file))
        .filter(({ type }) => type === 'ClassBody')
        .map(({ body, end }) => ({
          start: end - 1,
          end: end - 1,
          text: generateGetter(body.filter(isInstanceField)),
        }));
      return { code: edited(code, edits), map: null };
    },
  };
}

function isInstanceField({ type, static: isStatic, declare, computed }) {
  return type === 'PropertyDefinition' && !isStatic && !declare && !computed;
}

function generateGetter(fields) {
  const name = ({ key }) => (key.type === 'PrivateIdentifier' ? `#${key.name}` : key.name);
  const constants = fields.filter((field) => field.readonly).map(name);
  const variables = fields.filter((field) => !field.readonly).map(name);
  const parts = [
    `'${constants.join(' ')}'`,
    `'${variables.join(' ')}'`,
    generateReader(constants),
    generateReader(variables),
    generateWriter(variables),
  ];
  // A getter, because most commands load these classes and never take a snapshot.
  return `;static get [${SNAPSHOT_FIELDS}](){return [${parts.join()}]}`;
}

function generateReader(names) {
  const reads = names.map((name, index) => `s[i+${index}]=o.${name};`);
  return `(o,s,i)=>{${reads.join('')}return i+${names.length}}`;
}

/** Most fields are unchanged, and a comparison is cheaper than a write barrier. */
function generateWriter(names) {
  const writes = names.map(
    (name, index) => `if(o.${name}!==s[i+${index}])o.${name}=s[i+${index}];`,
  );
  return `(o,s,i)=>{${writes.join('')}}`;
}
