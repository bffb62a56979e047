import { afterAll, expect, it } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';

const shop = new Workshop();
afterAll(() => {
  shop.remove();
});

const FILES = {
  'package.json': '{}',
  'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
  'color.ts': 'export enum Color { Red = 1 }',
  'late.ts': 'export const late: number = 4;',
  'typed.cts': "import { Color } from '@/color'; export const typed: number = Color.Red + 1;",
  'plain.js': 'exports.plain = 3;',
  'server.js': "require('node:http').createServer((_, response) => response.end()).listen(3000);",
  'main.ts': `import assert from 'node:assert';
    import { simulation } from 'splitbrain';
    import { typed } from './typed.cts';
    import { plain } from './plain.js';
    export default simulation({
      name: 'hooks', services: { api: { entry: 'server.js' } }, faults: 'none', duration: '1s',
      async client({ http, wait }) {
        await wait('100ms');
        await http.get('api', '/');
        assert.deepEqual([typed, plain, late], [2, 3, 4]);
      },
    });
    const { late } = await import('./late');`,
};
for (const [file, text] of Object.entries(FILES)) shop.write(file, text);

it('loads TypeScript through import and require, and leaves CommonJS as it is', async () => {
  const { code, stdout, stderr } = await shop.fresh(['run', 'main.ts', '--no-files']);
  expect(code, stdout + stderr).toBe(0);
});

it.each(['late.ts', 'plain.js'])('refuses the first import of %s during a run', async (file) => {
  shop.write(
    'importer.mjs',
    `import { simulation } from 'splitbrain';
    export default simulation({
      name: 'importer', services: { api: { entry: 'server.js' } }, faults: 'none', duration: '1s',
      client: () => import('./${file}'),
    });`,
  );
  const { code, stderr } = await shop.fresh(['run', 'importer.mjs', '--no-files']);
  expect(stderr).toContain('import()');
  expect(code).toBe(3);
});
