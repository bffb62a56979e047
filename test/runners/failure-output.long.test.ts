import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { Installed } from './installed.ts';

let installed: Installed;

beforeAll(() => {
  installed = new Installed();
});
afterAll(() => {
  installed.remove();
});

/** Three failing tests, whose messages have several lines and more than 300 characters. */
const TESTS = `
const report = (label) => [label + ' is wrong', '  first: ' + 'x '.repeat(200), '  last of ' + label].join('\\n');
class Idle { onStart() {} }
class Asserting { onStart() { assert.ok(false, report('node')); } }
const options = { seeds: 1 };

simTest('rule', { ...options, nodes: { n: Idle } }, async (sim) => {
  sim.always('balanced', () => report('rule'));
  await sim.run('1s');
});
simTest('body', { ...options, nodes: { n: Idle } }, async (sim) => {
  await sim.run('1s');
  assert.ok(false, report('body'));
});
simTest('node', { ...options, nodes: { n: Asserting } }, async (sim) => {
  await sim.run('1s');
});
`;

const importing = (entry: string): string =>
  `import assert from 'node:assert';\nimport { simTest } from 'splitbrain/${entry}';\n${TESTS}`;
const requiring = (entry: string): string =>
  `const assert = require('node:assert');\nconst { simTest } = require('splitbrain/${entry}');\n${TESTS}`;

describe.each([
  ['jest', 'jest', 'a.test.js', requiring('jest')],
  ['bun', 'bun test', 'a.test.js', importing('bun')],
])('a failing simTest under %s', (runner, command, file, source) => {
  let text: string;

  beforeAll(() => {
    const project = installed.project(runner, { 'package.json': '{}', [file]: source });
    ({ text } = installed.run(project, `${command} ${file}`));
  });

  it.each(['rule', 'body', 'node'])('prints the whole %s message with its line breaks', (label) => {
    const lines = String.raw`${label} is wrong\n +first: (?:x\s+){200}last of ${label}\n`;
    expect(text).toMatch(new RegExp(lines));
  });

  it('reports assertions as failed assertions, not as crashes', () => {
    expect(text).toContain('body › assertion failed');
    expect(text).toContain('assertion failed in n: node is wrong');
    expect(text).not.toContain('crashed');
  });
});
