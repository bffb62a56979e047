import { parse } from 'acorn';
import { describe, expect, it } from 'vitest';

import { SimulationText } from '../../src/cli/init/simulation-text.ts';

const OWN = `import { simulation } from 'splitbrain';

// simulation({ in a comment, and learned: [] too
export default simulation({ // mine
  name: 'a',
});
`;

function update(text, route, inputs = {}) {
  const file = new SimulationText('a.mjs', text);
  const lines = [`function ${file.partName}() {`, `  return { skippedRoutes: ['${route}'] };`, '}'];
  const updated = file.withPart({ imports: new Map(), lines }, inputs);
  parse(updated, { ecmaVersion: 'latest', sourceType: 'module' });
  return updated;
}

it('adds a part to a file that the user wrote, and then replaces only that part', () => {
  const first = update(OWN, 'GET /a');
  expect(first).toContain("simulation({ // mine\n  learned: [learnedClient()],\n  name: 'a',");
  expect(first).toContain("import assert from 'node:assert';");
  expect(update(`${first}// after\n`, 'GET /b')).toBe(`${update(OWN, 'GET /b')}// after\n`);
});

it('takes formatting for no edit', () => {
  const formatted = update(OWN, 'GET /a')
    .replaceAll("'", '"')
    .replace('"] };', '",\n  ],\n}')
    .replaceAll('\n', '\r\n');
  const updated = update(formatted, 'GET /b');
  expect(updated).not.toMatch(/GET \/a|learnedClient2|[^\r]\n/);
});

describe.each([
  ['a value', 'GET /a', 'GET /mine'],
  ['a space in a string', 'GET /a', 'GET  /a'],
  ['a new comment', '  return', '  // mine\n  return'],
  ['a comment on the marker', /begin \w+/, '$& mine'],
  ['a removed end marker', '// splitbrain init: end', ''],
])('after %s in the part', (_, from, to) => {
  it('keeps the part, and adds one that it rewrites from then on', () => {
    const edited = update(OWN, 'GET /a').replace(from, to);
    const updated = update(update(edited, 'GET /b'), 'GET /c');
    const listed = edited.replace('[learnedClient()]', '[learnedClient(), learnedClient2()]');
    expect(updated.startsWith(listed)).toBe(true);
    expect(updated.slice(listed.length)).toMatch(/function learnedClient2[^]*GET \/c/);
    expect(updated).not.toContain('GET /b');
  });
});

it('knows whether the rest of the file has edits, and which files were passed', () => {
  const signed = SimulationText.sign(
    "// Written by `splitbrain init`.\nsimulation({ name: 'a', learned: [learnedClient()] });\n",
  );
  const text = update(signed, 'GET /a', { requests: ['my session.har'] });
  const file = new SimulationText('a.mjs', text);
  expect([file.isUntouched, file.inputs]).toEqual([true, { requests: ['my session.har'] }]);
  for (const edited of [`${text}// mine`, text.replace("'a'", "'b'"), text.replace('/a', '/b')])
    expect(new SimulationText('a.mjs', edited).isUntouched).toBe(false);
});

it('says what to write if the options are not in the call', () => {
  expect(() => update('export default simulation(options);', 'GET /')).toThrow(
    /a\.mjs.*learned: \[\]/,
  );
});

it('rejects an option that was pasted beside one of the same name', () => {
  const check = (options) => () => {
    new SimulationText('a.mjs', OWN.replace('});', `${options}\n});`)).checkRepeatedOptions();
  };
  expect(check('  async setup() {\n    name: 1;\n  },')).not.toThrow();
  expect(check('  async setup() {},\n  setup: () => 1,')).toThrow(/a\.mjs:7: `setup`.* 6/);
});
