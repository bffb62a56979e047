import * as realFs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';

import type { NodeFs } from '../../../../src/services/node-internals/fs/fs.ts';
import { fileWorld } from './file-world.ts';
import { captureOutcome, plain } from './outcome.ts';

const root = realFs.mkdtempSync(join(realFs.realpathSync(tmpdir()), 'splitbrain-fs-'));
afterAll(() => {
  realFs.rmSync(root, { recursive: true, force: true });
});

type Call = readonly [name: string, ...given: unknown[]];

const name = fc.constantFrom('a', 'b', 'c', 'a/b', 'a/c', 'b/a', 'a/b/c', 'c/../b', './a', 'a/');
const path = name.map((relative) => `${root}/${relative}`);
const text = fc.constantFrom('', 'x', 'hello', '0123456789'.repeat(500), 'žluť');
const size = fc.constantFrom(0, 1, 7, 5000);
// A service runs as root. The owner keeps all permissions, so that any user gets the same results.
const mode = fc.constantFrom(0o700, 0o744, 0o755);
const flag = fc.constantFrom('r', 'r+', 'w', 'wx', 'w+', 'a', 'a+', 'ax');
// No symlink points outside the root or to its own directory.
const target = fc.constantFrom('a', 'b', 'a/b', 'missing', `${root}/a`, `${root}/b/a`);
const recursive = fc.boolean().map((yes) => ({ recursive: yes }));
const types = fc.boolean().map((yes) => ({ withFileTypes: yes }));

const call: fc.Arbitrary<Call> = fc.oneof(
  fc.tuple(fc.constant('writeFileSync'), path, text, fc.record({ flag })),
  fc.tuple(fc.constant('appendFileSync'), path, text),
  fc.tuple(fc.constant('readFileSync'), path, fc.constantFrom('utf8', 'latin1', null)),
  fc.tuple(fc.constant('truncateSync'), path, size),
  fc.tuple(fc.constant('mkdirSync'), path, recursive),
  fc.tuple(fc.constantFrom('rmdirSync', 'unlinkSync', 'readlinkSync', 'existsSync'), path),
  fc.tuple(
    fc.constant('rmSync'),
    path,
    fc.record({ recursive: fc.boolean(), force: fc.boolean() }),
  ),
  fc.tuple(fc.constantFrom('renameSync', 'copyFileSync', 'linkSync'), path, path),
  fc.tuple(fc.constant('copyFileSync'), path, path, fc.constant(realFs.constants.COPYFILE_EXCL)),
  fc.tuple(fc.constant('symlinkSync'), target, path),
  fc.tuple(fc.constantFrom('statSync', 'lstatSync', 'realpathSync', 'accessSync'), path),
  fc.tuple(fc.constant('statSync'), path, fc.constant({ throwIfNoEntry: false, bigint: true })),
  fc.tuple(fc.constant('readdirSync'), path, types),
  fc.tuple(fc.constant('chmodSync'), path, mode),
);

const REMOVE_IN_LOOP: Call[] = [
  ['symlinkSync', 'a', `${root}/a`],
  ['rmSync', `${root}/a/c`, { recursive: true, force: true }],
];

/**
 * Recursive `readdir` is not used because it follows symlinks and would loop forever on a cycle.
 */
function treeOf(fs: NodeFs, folder: string): unknown[] {
  return fs.readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    return [path, plain(fs.lstatSync(path)), ...(entry.isDirectory() ? treeOf(fs, path) : [])];
  });
}

test('any sequence of calls has the same results as on the real file system', async () => {
  const captured: { fs?: NodeFs } = {};
  const { simulation } = fileWorld({
    service: (fs) => {
      captured.fs = fs;
      fs.mkdirSync(root, { recursive: true });
    },
  });
  await simulation.runAsync();
  const play = (fs: NodeFs, calls: readonly Call[]): unknown[] => {
    for (const entry of fs.readdirSync(root))
      fs.rmSync(`${root}/${entry}`, { recursive: true, force: true });
    const outcomes = calls.map(([method, ...args]) =>
      captureOutcome(() => (fs[method as 'statSync'] as (...all: unknown[]) => unknown)(...args)),
    );
    return [...outcomes, treeOf(fs, root)];
  };
  await fc.assert(
    fc.property(fc.array(call, { minLength: 1, maxLength: 12 }), (calls) => {
      expect(play(captured.fs!, calls)).toEqual(play(realFs, calls));
    }),
    { numRuns: 500, examples: [[REMOVE_IN_LOOP]] },
  );
});
