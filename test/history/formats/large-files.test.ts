import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, it } from 'vitest';

import { readHistory } from '../../../src/history/formats/read-history.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function readBytes(...parts: readonly Buffer[]) {
  const path = join(folder, 'history');
  writeFileSync(path, Buffer.concat(parts));
  return readHistory(path);
}

/** Three of these values are longer than a chunk. */
const VALUE = 'é'.repeat(50_000);

it.each([
  ['JSON Lines', '', (p: number) => `{"process":${p},"type":"invoke","f":"w","value":"${VALUE}"}`],
  ['EDN', '', (p: number) => `{:process ${p} :type :invoke :f :w :value "${VALUE}"}`],
  ['CSV', 'client,op,value,start,end', (p: number) => `${p},w,${VALUE},1,2`],
])('%s: invalid UTF-8 is reported with its line, in any chunk', async (_, header, format) => {
  for (const count of [0, 3]) {
    const lines = [header, format(9).replace(VALUE, 'a'), ...[0, 1, 2].slice(0, count).map(format)];
    const text = Buffer.from(`${lines.join('\n')}\n`);
    await expect(readBytes(text, Buffer.from([0xff, 0x0a]))).rejects.toMatchObject({
      name: 'HistoryError',
      line: count + 3,
    });
    const { history } = await readBytes(gzipSync(text, { level: 0 }));
    expect(history.operations().map(({ input }) => input === VALUE)).toEqual([
      false,
      ...Array<boolean>(count).fill(true),
    ]);
  }
});

it('an empty file is an error', async () => {
  await expect(readBytes()).rejects.toMatchObject({ name: 'HistoryError' });
});
