import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, describe, expect, it } from 'vitest';

import { graphWith, write } from './compare.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'entry-')));
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

function file(name: string, text: string): string {
  write(join(folder, name), text);
  return join(folder, name);
}

describe('the entry of a process', () => {
  it('is the main module, and sees the globals of its own process', () => {
    const entry = file(
      'main.js',
      `exports.main = require.main === module; exports.now = Date.now();`,
    );
    const start = (now: number): unknown => graphWith({ Date: { now: () => now } }).start(entry);
    expect([start(1), start(2)]).toEqual([
      { main: true, now: 1 },
      { main: true, now: 2 },
    ]);
  });

  it('goes through the compiler hook of a preload, although it has module syntax', () => {
    file('hooked/part.js', `exports.name = 'part';`);
    const entry = file('hooked/main.js', `export * from './part';`);
    const hook = file(
      'hooked/hook.js',
      `require.extensions['.js'] = (module, path) => {
         const text = require('fs').readFileSync(path, 'utf8');
         module._compile(text.replace(/export . from (.*);/, 'module.exports = require($1);'), path);
       };`,
    );
    const graph = graphWith({});
    graph.require(hook, entry);
    expect(graph.start(entry)).toEqual({ name: 'part' });
  });

  it('can be TypeScript that compiles to CommonJS', () => {
    file(
      'shop/node_modules/compiled/index.js',
      `exports.__esModule = true; exports.default = 'd';`,
    );
    file(
      'shop/stock.ts',
      `export enum Kind { A, B }\nexport interface Row { id: number }\nexport const stock = 3;`,
    );
    const entry = file(
      'shop/server.ts',
      `import compiled from 'compiled';
       import { Kind, type Row } from './stock';
       import * as all from './stock.js';
       export const said = [compiled, Kind.B, all.stock, typeof __dirname, require.main === module];
       export const row: Row = { id: 1 };`,
    );
    const exported = graphWith({}).start(entry);
    expect(exported).toMatchObject({ said: ['d', 1, 3, 'string', true], row: { id: 1 } });
  });

  it('returns a promise if it uses top-level await', async () => {
    const entry = file('waits.mts', `export const x: number = await Promise.resolve(1);`);
    const started = graphWith({}).start(entry);
    expect(started).toBeInstanceOf(Promise);
    expect(await started).toMatchObject({ x: 1 });
  });

  it('reports the file and line of an error, and how to fix it', () => {
    const failure = (entry: string): { code?: string; stack: string } => {
      try {
        graphWith({}).start(entry);
      } catch (error) {
        return error as { code?: string; stack: string };
      }
      throw new Error('it loaded');
    };
    const missing = failure(join(folder, 'none.js'));
    expect(missing.code).toBe('MODULE_NOT_FOUND');
    expect(missing.stack).toContain('none.js');
    expect(failure(file('needs.mjs', `import 'not-there';`)).stack).toContain(
      'npm install not-there',
    );
    for (const name of ['bad.mjs', 'bad.ts', 'bad.cjs'])
      expect(failure(file(name, `let a = 1;\nlet b = ;`)).stack).toContain(`${name}:2\nlet b = ;`);
    const thrown = failure(file('throws.mjs', `import 'fs';\nthrow new Error('no port');`));
    expect(thrown.stack).toMatch(/no port[^]*throws\.mjs:2:7/);
  });
});
