import { expect, test } from 'vitest';

import { runProject } from './run-project.ts';

const FORMS: Readonly<Record<string, (name: string) => string>> = {
  'a bare assignment': (name) => `${name} = 'mine'`,
  'a destructuring assignment': (name) => `({ ${name} } = { ${name}: 'mine' })`,
  'an assignment to global': (name) => `global.${name} = 'mine'`,
  'Object.defineProperty': (name) => `define(globalThis, '${name}', { value: 'mine' })`,
  delete: (name) => `delete globalThis.${name}`,
};
const NAMES = ['Promise', 'Map', 'Error', 'Array', 'Object', 'JSON', 'Buffer', 'URL', 'fetch'];
const TYPES = `[${NAMES.map((name) => `typeof ${name}, typeof globalThis.${name}`).join()}].join()`;
const ORIGINAL = NAMES.flatMap((name) => Array(2).fill(name === 'JSON' ? 'object' : 'function'));

test.each(
  Object.keys(FORMS).flatMap((form) => ['cjs', 'mjs'].map((type) => [form, type] as const)),
)(
  '%s in an .%s file changes the globals of the whole process, and no others',
  async (form, type) => {
    const report = `const types = require('./types.cjs');
      setTimeout(() => require('fs').readFile(__filename, () => console.log(types())), 100);`;
    const { lines, crashes } = await runProject(
      { a: `${report} import('./replace.${type}').then(() => require('./late.cjs'));`, b: report },
      {
        files: {
          'types.cjs': `module.exports = () => ${TYPES};`,
          'late.cjs': `require('http').createServer().listen(80); console.log(${TYPES});`,
          [`replace.${type}`]: `const define = Object.defineProperty; ${NAMES.map(FORMS[form]!).join(';')}`,
        },
      },
    );
    const changed = ORIGINAL.map(() => (form === 'delete' ? 'undefined' : 'string')).join();
    expect(crashes).toEqual([]);
    expect(lines.toSorted()).toEqual([`a ${changed}`, `a ${changed}`, `b ${ORIGINAL.join()}`]);
  },
);

test('an assignment to a variable with the name of a global leaves the global alone', async () => {
  const { lines } = await runProject({
    a: `let Map; Map = 1;
      ((Set) => { Set = 2; var URL; URL = 3; console.log(Map, Set, URL); })();
      console.log(typeof global.Map, typeof Set, typeof URL);`,
  });
  expect(lines).toEqual(['a 1 2 3', 'a function function function']);
});
