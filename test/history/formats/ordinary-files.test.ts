import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

import { describe, expect, it, onTestFinished } from 'vitest';

import { check } from '../../../src/checker/index.ts';
import { parseHistory, readHistory } from '../../../src/history/index.ts';

describe('a jepsen.log', () => {
  const log = (logger: string, message: string): string =>
    `2026-01-05 10:00:01,000{GMT}\tINFO\t[jepsen worker 0] jepsen.${logger}: ${message}\n`;
  const events = log('print', '0\t:invoke\t:write\t3') + log('print', '0\t:ok\t:write\t3');

  it.each([
    '{:valid? true,\n :results {0 {:valid? true},\n           1 {:valid? true}},\n :failures []}',
    '{:lost\n [1\n  2 3],\n :type :ok :f :read}',
    'Command failed:\n5 packages upgraded\n0 :errors',
  ])('may have the message %j', (message) => {
    expect(parseHistory(events + log('core', message) + events).history.length).toBe(2);
  });

  it('may not have a cut event', () => {
    expect(() => parseHistory(events + log('print', '0\t:inv'))).toThrow('line 3');
  });
});

describe.each(['counter', 'counter-bounds', 'eventual-counter'])(
  'a %s that reads as nil',
  (model) => {
    const parse = (...steps: readonly (readonly [string, string])[]) =>
      parseHistory(
        steps
          .flatMap(([f, value], process) => [
            `{:process ${process} :type :invoke :f :${f} :value ${f === 'add' ? value : 'nil'}}`,
            `{:process ${process} :type :ok :f :${f} :value ${value}}`,
          ])
          .join('\n')
          .replaceAll(':process 0', ':process 2'),
      ).history;

    it.each([undefined, 'value', 'unknown'] as const)(
      'passes before an add, with nilRead %s',
      (nilRead) => {
        const history = parse(['read', 'nil'], ['add', '2'], ['read', '2']);
        expect(check(history, { model, nilRead }).verdict).toBe('holds');
      },
    );

    it('does not pass after an add', () => {
      const history = parse(['add', '2'], ['read', 'nil'], ['read', '2']);
      expect(check(history, { model }).verdict).toBe('inconclusive');
      expect(check(history, { model, nilRead: 'value' }).verdict).toBe('violated');
    });
  },
);

describe('an error keeps its line', () => {
  const row = '{"client":1,"op":"write","value":[1],"start":1,"end":2}';
  const event = '{"process":1,"type":"ok","f":"write","value":[1]}';
  const map = '{:process 1 :type :ok :f :write :value [1]}';

  it.each([
    ['rows', row, '\n', '', ''],
    ['events', event, '\n', '', ''],
    ['an array', event, ',\n', '[', ']'],
    ['EDN', map, '\n', '', ''],
    ['an EDN vector', map, '\n', '[', ']'],
  ])('if a line of %s is cut', (_, line, separator, open, close) => {
    for (let length = 1; length < line.length; length++) {
      const text = `${open}${line}${separator}${line.slice(0, length)}\n${line}${separator}${line}${close}\n`;
      expect(() => parseHistory(text), text).toThrow(/line 2\b/);
    }
  });

  it('in a gzipped file of several chunks', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'history.jsonl.gz');
    writeFileSync(
      file,
      gzipSync(`${event}\n${event.replace('ok', 'done')}\n${`${event}\n`.repeat(40_000)}`),
    );
    await expect(readHistory(file)).rejects.toMatchObject({ name: 'HistoryError', file, line: 2 });
  });
});
