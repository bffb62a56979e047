import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';

/** For each rule, the lines that it must report, and those that it must allow. */
const SAMPLES = {
  'bytes/no-slice': {
    reported: [
      '(bytes: Uint8Array) => bytes.slice(1);',
      '(bytes: Buffer) => bytes.slice();',
      '(bytes?: Uint8Array) => bytes?.slice();',
      '<T extends Int32Array | Uint8Array>(bytes: T) => bytes.slice();',
    ],
    allowed: [
      '(bytes: Uint8Array) => bytes.subarray(1);',
      '(parts: Uint8Array[]) => parts.slice(1);',
      '(words: Int32Array) => words.slice();',
      '<T extends string>(text: T) => text.slice(1);',
      'interface Buffer extends Uint8Array {}',
    ],
  },
  'words/no-word-lists': {
    reported: [
      'const UNDONE = /fail|cancel|refund/i;',
      'const LOGIN = /\\/log-?in$/;',
      'const RUSSIAN = /отмена/;',
      "const BUILT = new RegExp('^(?:health|ready)$');",
      "const JOINED = new RegExp(['health', 'ready'].join('|'));",
      "(status: string) => ['failed', 'declined'].includes(status);",
      "const KEYS = ['x-request-id'] as const; (name: string) => KEYS.includes(name);",
      "const TABLES = new Set(['migrations']); (name?: string) => TABLES.has(name);",
      "const HINTS = ['unique']; (text: string) => HINTS.some((hint) => text.includes(hint));",
      "(message: string) => message.startsWith('duplicate');",
      '/** @guess */ const WITHOUT_REASON = /refund/;',
    ],
    allowed: [
      'const UUID = /(?<first>[\\da-f]{8})\\b\\w\\s\\p{Letter}/u;',
      "(kind: 'kill' | 'stop' | 'pause') => ['kill', 'stop'].includes(kind);",
      "(kinds: string[]) => kinds.includes('kill');",
      "const HEAD = ['name', 'count'].join(' ');",
      "/** @standard RFC 9110 */ const SAFE = ['GET']; (method: string) => SAFE.includes(method);",
      '/** @own The kinds of fault */ const RESTART = /^(?:kill|stop)/;',
      '/** @guess Chooses the advice. */ function advise(text: string) { return /lock/.test(text); }',
    ],
  },
  'snapshots/no-closure-state': {
    reported: [
      '(items) => { let n = 0; return () => n++; };',
      '(items) => { return () => { items = []; }; };',
      '(items) => { let a; later(() => { [a] = items; }); };',
      '(items) => { let n = 0; later(() => items.forEach(() => n++)); };',
    ],
    allowed: [
      '(items) => { let n = 0; items.forEach(() => n++); };',
      '(items) => { let n = 0; n += 1; return () => n; };',
      '(items) => { return () => { let n = 0; n += 1; }; };',
    ],
  },
  'determinism/no-ambient-clock': {
    reported: ['Date.now();', 'new Date();'],
    allowed: ['env.now();'],
  },
  'syntax/no-top-level-await': {
    reported: ['export const ready = await start();'],
    allowed: ['async () => await start();'],
  },
  'syntax/no-fragile-waits': {
    reported: ["page.waitForFunction('ready');", 'page.waitForTimeout(1);'],
    allowed: ['page.waitForFunction(() => ready);'],
  },
};

it.for(Object.entries(SAMPLES))(
  '%s reports only what it should',
  ([rule, { reported, allowed }]) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'splitbrain-lint-'));
    const write = (file, text) => writeFileSync(join(folder.path, file), text);
    write('sample.ts', [...reported, ...allowed].join('\n'));
    write('tsconfig.json', JSON.stringify({ compilerOptions: { lib: ['es5'], types: [] } }));
    write(
      '.oxlintrc.json',
      JSON.stringify({
        jsPlugins: [resolve(`tools/lint/${rule.split('/')[0]}.js`)],
        categories: { correctness: 'off' },
        rules: { [rule]: 'error' },
      }),
    );
    const oxlint = [resolve('node_modules/oxlint/bin/oxlint'), '--format=json', 'sample.ts'];
    const { stdout } = spawnSync(process.execPath, oxlint, { cwd: folder.path, encoding: 'utf8' });
    const lines = JSON.parse(stdout).diagnostics.map(({ labels }) => labels[0].span.line);
    expect(lines.toSorted((a, b) => a - b)).toEqual(reported.map((_, index) => index + 1));
  },
);
