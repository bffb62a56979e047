// Lets every class of ours tell its fields, private ones included: whoever goes back to an earlier state writes them back.
// The code of nodes also tells what it keeps in closures and in waiting tasks.
import { posix, relative, sep } from 'node:path';

import { parseAst } from 'rolldown/parseAst';

import { capturedVariableEdits } from '../captured-variables.mjs';
import { edited, nodesIn } from '../syntax-tree.mjs';
import { taskFrameEdits } from '../task-frames.mjs';

/** `src/search/explore/snapshot/class-fields.ts` finds them under it, and says what they mean. */
const TOLD_FIELDS = `Symbol.for('splitbrain: told fields')`;

/** Where the classes are that a world is made of. */
const ROOMS = /^(?:sim|resilience|redis|history|protocols|scenario|search\/explore)\/.*\.ts$/;

/** Where the code of nodes is, which keeps state in closures and tasks, too. */
const PROGRAMS = /^(?:protocols|redis|resilience|sim\/capacity)\//;

/** What the added code uses. */
const HELPERS = {
  LocalVariables: 'sim/engine/local-variables.ts',
  TaskFrame: 'sim/engine/task-frame.ts',
};

/** A plugin for the bundler and for the test runner. `source`: where the rooms are. */
export function snapshotFields(source) {
  return {
    name: 'told-fields',
    enforce: 'pre',
    transform(code, id) {
      const file = relative(source, id).replaceAll(sep, '/');
      if (!ROOMS.test(file)) return null;
      const withCalls = PROGRAMS.test(file);
      if (!withCalls && !/\bclass\b/.test(code)) return null;
      return { code: opened(code, file, withCalls), map: null };
    },
  };
}

/** `file`: from the rooms' folder. `withCalls`: also what its functions keep while they wait, and in closures. */
export function opened(code, file, withCalls) {
  const parse = (text) => parseAst(text, { lang: 'ts' }, file);
  let tree = parse(code);
  if (!withCalls) return edited(code, tellingEdits(tree));
  // First, so that the twins have them, too.
  const text = edited(code, capturedVariableEdits(tree));
  if (text !== code) tree = parse(text);
  const told = edited(text, [...taskFrameEdits(text, tree), ...tellingEdits(tree)]);
  const imports = Object.entries(HELPERS)
    .filter(([name]) => told.includes(`$${name}`))
    .map(
      ([name, from]) =>
        `import { ${name} as $${name} } from '${posix.relative(posix.dirname(file), from)}';\n`,
    );
  return told + imports.join('');
}

/** No line moves: what is added stands before the brace that ends the class. */
function tellingEdits(tree) {
  return nodesIn(tree)
    .filter(({ type }) => type === 'ClassBody')
    .map(({ body, end }) => ({
      start: end - 1,
      end: end - 1,
      text: telling(body.filter(isStored)),
    }));
}

function isStored({ type, static: isStatic, declare, computed }) {
  return type === 'PropertyDefinition' && !isStatic && !declare && !computed;
}

function telling(fields) {
  const told = [fields.filter(({ readonly }) => readonly), fields.filter((one) => !one.readonly)];
  const [constants, variables] = told.map((some) =>
    some.map(({ key }) => (key.type === 'PrivateIdentifier' ? `#${key.name}` : key.name)),
  );
  const read = (names) => {
    const fields = names.map((name, index) => `s[i+${index}]=o.${name};`).join('');
    return `(o,s,i)=>{${fields}return i+${names.length}}`;
  };
  // To compare takes less time than to write what collections of garbage have to know of.
  const write = variables
    .map((name, index) => `if(o.${name}!==s[i+${index}])o.${name}=s[i+${index}];`)
    .join('');
  const parts = [
    ...[constants, variables].map((names) => `'${names.join(' ')}'`),
    ...[constants, variables].map(read),
    `(o,s,i)=>{${write}}`,
  ];
  // A getter: most commands load these classes, and never ask.
  return `;static get [${TOLD_FIELDS}](){return [${parts.join()}]}`;
}
