import { fc, test as property } from '@fast-check/vitest';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { runInProcess } from '../../src/cli/main.ts';
import {
  formatMarkdownCode,
  escapeMarkdown,
  escapeForSpreadsheet,
  escapeForTerminal,
  escapeWorkflowMessage,
  escapeWorkflowParameter,
} from '../../src/util/text/plain-text.ts';
import { quoteShellArgument } from '../../src/util/text/shell.ts';
import { cliIn } from '../e2e/cli.ts';
import { STACK_FRAME } from '../message.ts';

/** Strings that a terminal, a CI runner, a spreadsheet or a Markdown renderer would interpret. */
const NASTY = [
  '\n::error::hi',
  '\n  ::set-output name=x::y',
  '##[error]no',
  '##vso[task.complete]',
  '\u001b[31m',
  '\u001b]0;title\u0007',
  '\u009b31m',
  '\u202eabc',
  '\r\b\u007f',
  '\u2028',
  '=1+1',
  '| `a` | <b> &amp; </script>',
] as const;
const nasty = fc
  .array(fc.constantFrom(...NASTY, 'Grüße, 東京', 'a', ' '), { minLength: 1, maxLength: 5 })
  .map((parts) => parts.join(''));

const CONTROL =
  /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/;
const COMMAND = /^\s*::[a-z]|##\[|##[a-z]+\[/im;

function expectPlain(text: string): void {
  expect(text).not.toMatch(CONTROL);
  expect(text).not.toMatch(COMMAND);
}

describe('escaped text', () => {
  property.prop([nasty])('contains no terminal or CI commands', (text) => {
    expectPlain(escapeForTerminal(text, false));
    expect(JSON.parse(escapeForTerminal(JSON.stringify([text], null, 2), false))).toEqual([text]);
  });

  property.prop([nasty])(
    'stays within one CI command, Markdown line or spreadsheet cell',
    (text) => {
      expect(escapeWorkflowMessage(text)).not.toMatch(/[\n\r\u001b]/);
      expect(escapeWorkflowParameter(text)).not.toMatch(/[\n\r:,]/);
      for (const one of [escapeMarkdown(text), formatMarkdownCode(text)]) {
        expect(one).not.toMatch(CONTROL);
        expect(one).not.toMatch(/\n|(?<!\\)\|/);
      }
      expect(escapeForSpreadsheet(text)).not.toMatch(/^[=+\-@]/);
    },
  );

  it('preserves non-ASCII letters, punctuation, numbers and our own colour codes', () => {
    const plain = 'Grüße, 東京 — “naïve” café: שלום, x::y #1 ## a';
    expect(escapeForTerminal(plain, false)).toBe(plain);
    expect(escapeForTerminal('\u001b[31mred\u001b[0m', true)).toBe('\u001b[31mred\u001b[0m');
    expect(escapeForTerminal('\u001b[31mred', false)).toBe('\\u001b[31mred');
    expect(escapeForSpreadsheet('-12.5')).toBe('-12.5');
    expect(escapeForSpreadsheet('a=b')).toBe('a=b');
    expect(quoteShellArgument("it's $1")).toBe(String.raw`'it'\''s $1'`);
    expect(quoteShellArgument('a\n\u001b')).toBe(String.raw`$'a\012\033'`);
  });
});

describe('user-supplied text', () => {
  let folder = '';
  let printed = '';

  beforeAll(() => {
    folder = fs.mkdtempSync(join(tmpdir(), 'splitbrain-text-'));
  });
  afterAll(() => {
    fs.rmSync(folder, { recursive: true, force: true });
  });

  const cli = async (...args: readonly string[]): Promise<number | null> => {
    // Run the sources and not the build, so that `npm run coverage` counts these commands.
    const { code, stdout, stderr } = await cliIn(folder, args, { run: runInProcess });
    printed = stdout + stderr;
    expectPlain(printed);
    expect(printed).not.toMatch(STACK_FRAME);
    return code;
  };

  it('is escaped in the output of every command', { timeout: 300_000 }, async () => {
    const text = NASTY.join('');
    fs.writeFileSync(join(folder, 'nasty.yaml'), scenarioWith(text));
    fs.writeFileSync(join(folder, 'nasty.jsonl'), historyWith(text));
    expect(await cli('run', 'nasty.yaml', '-v')).toBe(1);
    expect(printed).toContain('Stale read');
    expect(await cli('run', 'nasty.yaml', '--json', '--seed', text)).toBe(1);
    expect(JSON.parse(printed)).toMatchObject({ runs: [{ seed: text }] });
    expect(await cli('replay', 'last', '-v')).toBe(1);
    for (const flags of [['--timeline'], ['--why', 'violation'], ['--full'], ['--op', '1']])
      expect(await cli('show', 'last', ...flags)).toBe(0);
    expect(await cli('diff', 'last', '--without', 'cut')).toBe(3);
    expect(await cli('check', 'nasty.jsonl')).toBe(1);
    expect(await cli('check', 'nasty.jsonl', '-c', 'all')).toBe(1);
    expect(await cli('scenario', 'validate', 'nasty.yaml')).toBe(0);
    expect(await cli('list', 'nasty.yaml')).toBe(0);
    expect(await cli('corpus', 'add', 'nasty.yaml', '--name', 'pinned')).toBe(0);
    expect(await cli('corpus', 'list')).toBe(0);
    expect(await cli('corpus', 'verify')).toBe(1);
    const fuzz = ['fuzz', 'nasty.yaml', '--seeds', '1', '-j', '0', '--no-state'];
    expect(await cli(...fuzz, '--no-shrink')).toBe(1);
    expect(await cli(...fuzz, '--shrink-runs', '2', '--json')).toBe(1);
    fs.writeFileSync(join(folder, 'fuzz.json'), printed);
    expect(await cli('merge', 'fuzz.json')).toBe(1);
    expect(await cli('export', 'last', '-f', 'markdown', '-o', 'report.md')).toBe(0);
    expectPlain(fs.readFileSync(join(folder, 'report.md'), 'utf8'));
    expect(await cli('run', `no ${text}`)).toBe(4);
    expect(await cli('check', `no ${text}`)).toBe(64);
  });
});

function scenarioWith(text: string): string {
  const [word, key] = [JSON.stringify(text), JSON.stringify(`x${text}`)];
  return `
name: nasty
title: ${word}
claim: ${word}
protocol: raft
topology: { servers: 5, clients: 2 }
config: { reads: leaderLocal, heartbeat: 30ms, electionTimeout: [150ms, 300ms] }
network: { latency: [1ms, 8ms] }
duration: 3s
liveness: none
script:
  - { id: w1, at: 600ms, client: c1, do: write, key: ${key}, value: ${word} }
  - { id: r1, when: { operation: w1, is: completed }, after: 20ms, client: c2, do: read, key: ${key} }
  - { id: w2, when: { fault: cut, is: started }, after: 900ms, client: c1, do: write, key: ${key}, value: 2 }
  - { id: r2, when: { operation: w2, is: completed }, after: 20ms, client: c2, do: read, key: ${key} }
faults:
  - { id: cut, when: { operation: r1, is: completed }, after: 30ms, kind: isolate, target: leader, for: 1800ms }
  - { id: c1-moves-on, when: { fault: cut, is: started }, kind: one-way, from: leader, to: [c1], for: 1800ms, mayMiss: true }
`;
}

/** Builds a history with a stale read, using the text as the process, key and value. */
function historyWith(text: string): string {
  const events = [
    { process: text, type: 'invoke', f: 'write', key: text, value: text },
    { process: text, type: 'ok', f: 'write', key: text, value: text },
    { process: 1, type: 'invoke', f: 'read', key: text },
    { process: 1, type: 'ok', f: 'read', key: text, value: null },
  ];
  return events.map((event) => `${JSON.stringify(event)}\n`).join('');
}
