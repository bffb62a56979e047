import { cpSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

import { expectDeclarationsToCompile, expectToCompile } from './compile.ts';
import { Installed } from './installed.ts';

const TSCONFIG = join(import.meta.dirname, '../../tsconfig.json');
let installed: Installed;

beforeAll(() => {
  installed = new Installed();
});
afterAll(() => {
  installed.remove();
});

it('the newest TypeScript accepts the type declarations', () => {
  expectDeclarationsToCompile(installed, 'typescript-newest', 'nodenext');
});

const MATCHERS = `import { expect } from 'vitest';
import { historyMatchers } from 'splitbrain/vitest';

expect.extend(historyMatchers);
expect([]).not.toBeLinearizable();
expect([]).toSatisfy('causal');
expect(1).toSatisfy((value: number) => value > 0);
await expect(Promise.resolve([])).resolves.toHaveAnomaly('G0');
// @ts-expect-error
expect([]).toSatisfy(1);
`;

it('the matchers have types in the newest Vitest', () => {
  const name = 'vitest-newest';
  const project = installed.project(name, { 'matchers.mts': MATCHERS });
  // A copy of the declarations finds the Vitest of this project.
  const [from, to] = [join(installed.folder, 'node_modules'), join(project, 'node_modules')];
  for (const file of ['package.json', 'dist'])
    cpSync(join(from, 'splitbrain', file), join(to, 'splitbrain', file), { recursive: true });
  symlinkSync(join(from, name), join(to, 'vitest'));
  const options = '--noEmit --strict --module nodenext --types node matchers.mts';
  expectToCompile(installed, 'typescript-newest', project, options.split(' '));
});

it("the shipped TypeScript examples and templates compile with the project's strict options", () => {
  const project = installed.project('examples', {
    'package.json': JSON.stringify({ type: 'module' }),
    'tsconfig.json': JSON.stringify({
      extends: TSCONFIG,
      include: ['examples', 'templates'],
      exclude: [],
    }),
  });
  for (const folder of ['examples', 'templates'])
    cpSync(join(installed.folder, 'node_modules', 'splitbrain', folder), join(project, folder), {
      recursive: true,
    });
  expectToCompile(installed, 'typescript-newest', project, []);
});

it('the examples in the README compile with --strict', () => {
  const root = join(import.meta.dirname, '../..');
  const blocks = [
    ...readFileSync(join(root, 'README.md'), 'utf8').matchAll(/```[jt]s\n([^]*?)```/g),
  ];
  const files = Object.fromEntries(
    // JSDoc types count only in JavaScript.
    blocks.map(([, code], index) => [`${index}.${code!.includes('@type') ? 'mjs' : 'mts'}`, code!]),
  );
  expect(Object.keys(files)).not.toEqual([]);
  const project = installed.project('readme', {
    ...files,
    // These stand for the reader's own library.
    'raft.d.mts':
      'export class Raft { constructor(options: object); on(event: string, listener: Function): this; receive(from: string, message: unknown): void; propose(command: string): void }',
    'store.d.mts': 'export class Store { constructor(directory: string) }',
  });
  const options = '--noEmit --strict --checkJs --skipLibCheck --module nodenext --types node';
  expectToCompile(installed, 'typescript-newest', project, [
    ...options.split(' '),
    ...Object.keys(files),
  ]);
});
