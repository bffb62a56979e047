import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';

import {
  addProbes,
  PROBE,
  removeProbes,
} from '../../../../../src/services/runtime/modules/error-handlers/probes.ts';

function probe(code: string) {
  return addProbes({ path: resolve('app.js'), code, mode: 'stacks', getMap: null });
}

/** Runs a function body with probes, and returns its result and the handlers that ran. */
function run(code: string): { readonly value: unknown; readonly ran: readonly number[] } {
  const ran: number[] = [];
  const probed = probe(code)!.code;
  expect(removeProbes(probed)).toBe(code);
  const value: unknown = new Function(PROBE, probed)((index: number) => ran.push(index));
  return { value, ran };
}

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
    expect(probe(code)?.handlers).toMatchObject([{ file: 'app.js', line: 1, kind }]);
  });

  it.each([
    'work().then(() => {})',
    'work().catch(console.error)',
    'socket.on("data", () => {})',
    'if (!err) {} if (err === null) {} if (hasError) {} if (errors) {}',
    'function next() {} use((next) => work().catch(next))',
    'const text = "try {} catch {}"',
    'try {} catch {',
    'try {} catch { assert.ok(false) }',
    `try {} catch {} ${'minified();'.repeat(100)}`,
  ])('do not include %.60s', (code) => {
    expect(probe(code)).toBeNull();
  });

  it('have the same lines with CRLF', () => {
    expect(probe('try {\r\n} catch {\r\n}')?.handlers).toMatchObject([{ line: 2, column: 3 }]);
  });
});

describe('a probe', () => {
  it.each([
    ['try { throw 1 } catch { return 2 }', 2, [0]],
    ['try { return 1 } catch { return 2 }', 1, []],
    ['const err = 0; if (err) return 1\nelse return 2', 2, []],
    ['const err = 1, error = 0; if (err) if (error) return 1; else return 2', 2, [0]],
    ['return { catch: (f) => f() }.catch(() => ({ a: 1 }))', { a: 1 }, [0]],
    ['return { catch: (f) => f() }.catch(() => /a/).source', 'a', [0]],
    [
      'return { catch: (f) => f() }.catch(function () { "use strict"\nreturn this })',
      undefined,
      [0],
    ],
    ['const err = 1; if (err) var f = () => 3\nreturn { catch: (g) => g() }.catch(f)', 3, [0, 1]],
  ])('keeps the meaning of %j', (code, value, ran) => {
    expect(run(code)).toEqual({ value, ran });
  });
});
