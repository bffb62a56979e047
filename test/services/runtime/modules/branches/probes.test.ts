import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';

import {
  PROBE,
  removeProbes,
} from '../../../../../src/services/runtime/modules/branches/probe-text.ts';
import { addProbes } from '../../../../../src/services/runtime/modules/branches/probes.ts';

function probe(code: string) {
  return addProbes({ path: resolve('app.js'), code, mode: 'stacks', getMap: null });
}

const listKinds = (code: string): string[] =>
  probe(code)?.branches.map(({ id }) => id.split(':')[2]) ?? [];

/** Runs a function body with probes, and returns its result and the branches that ran. */
function run(code: string): { readonly value: unknown; readonly ran: readonly number[] } {
  const { code: probed, branches } = probe(code)!;
  const counters = new Uint8ClampedArray(branches.length);
  expect(removeProbes(probed)).toBe(code);
  const value: unknown = new Function(PROBE, probed)(counters);
  return { value, ran: [...counters.keys()].filter((index) => counters[index] > 0) };
}

it.each([
  ['if (a) b(); else if (c) d(); else e()', ['if', 'if', 'else']],
  ['a ? b : c', ['conditional', 'conditional']],
  ['switch (a) { case 1: case 2: b(); default: c() }', ['case', 'case']],
  ['class A { get b() {} }', ['function']],
  ['a === null || a === void 0 ? void 0 : a.b', []],
  ['assert.ok(list.every((item) => item))', []],
  ['const f = () => n++\n[1].map(f)', []],
])('the branches of %j are %j', (code, kinds) => {
  expect(listKinds(code).sort()).toEqual(kinds.sort());
});

describe('error handlers', () => {
  it.each([
    ['try {} catch {}', 'catch block'],
    ['work().catch(() => null)', 'rejection handler'],
    ['work().then(use, function (error) {})', 'rejection handler'],
    ['work()?.catch(report); function report() {}', 'rejection handler'],
    ['socket.once("error", async () => {})', 'error listener'],
    ['const log = () => {}; a.on("error", log); b.on("error", log)', 'error listener'],
    ['if (err) return', 'error branch'],
    ['if (result.error !== null && retry) {}', 'error branch'],
    ['if (writeError) {}', 'error branch'],
    ['if (!err) use(); else report()', 'error branch'],
    ['app.use((err, req, res, next) => {})', 'error middleware'],
    ['app.setErrorHandler(() => {})', 'error middleware'],
    ['export class Filter { catch(exception) {} }', 'error middleware'],
  ])('include %s', (code, kind) => {
    expect(listKinds(code)).toContain(kind);
  });

  it.each([
    'work().then(() => {})',
    'work().catch(console.error)',
    'socket.on("data", () => {})',
    'if (!err) {} if (err === null) {} if (hasError) {} if (errors) {}',
    'function next() {} use((next) => work().catch(next))',
    'const text = "try {} catch {}"',
    'try {} catch {',
    `try {} catch {} ${'minified();'.repeat(100)}`,
  ])('do not include %.60s', (code) => {
    expect(listKinds(code).filter((kind) => kind !== 'function' && kind !== 'if')).toEqual([]);
  });

  it('have the same lines with CRLF', () => {
    expect(probe('try {\r\n} catch {\r\n}')?.branches).toMatchObject([{ id: '2:3:catch block' }]);
  });
});

describe('a probe', () => {
  it.each([
    ['try { throw 1 } catch { return 2 }', 2, [0]],
    ['try { return 1 } catch { return 2 }', 1, []],
    ['const a = 0; if (a) return 1\nelse return 2', 2, [1]],
    ['const a = 1, b = 0; if (a) if (b) return 1; else return 2', 2, [0, 2]],
    ['return (() => ({ a: 1 }))()', { a: 1 }, [0]],
    ['return (() => /a/)().source', 'a', [0]],
    ['return (function () { "use strict"\nreturn this })()', undefined, [0]],
    ['if (1) var f = () => 0 ? 2 : 3\nreturn f()', 3, [0, 1, 3]],
    ['switch (1) { case 0: return 0; case 1:case 2:let a = 4; default: return a }', 4, [1, 2]],
    ['let n = 0; for (let i = 0; i < 256; i++) if (1) n++; return n', 256, [0]],
  ])('keeps the meaning of %j', (code, value, ran) => {
    expect(run(code)).toEqual({ value, ran });
  });
});
