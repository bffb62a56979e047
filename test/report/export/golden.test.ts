import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { ExportOptions } from '../../../src/report/export/exporter.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { showLines } from '../../../src/report/show/show-lines.ts';
import { whyLines } from '../../../src/report/show/why-lines.ts';
import type { RecordedRun } from '../../../src/report/trace/recorded-run.ts';
import { violationRow } from '../../../src/report/trace/violation-row.ts';
import { whyOf } from '../../../src/report/trace/why.ts';
import { exported, STALE, toyRun } from './export-text.ts';

const GOLDEN = join(import.meta.dirname, '..', '..', 'golden', 'seeing');
const run = toyRun(...STALE);

/** Masks the trace hash, which changes with the engine, and the source paths. */
function stable(text: string, { result: { hash } }: RecordedRun): string {
  return text
    .replaceAll(hash, 'TRACE')
    .replaceAll(hash.slice(0, 8), 'TRACE')
    .replaceAll(`${process.cwd()}/`, '');
}

const FILES: Readonly<Record<string, readonly [format: string, options?: Partial<ExportOptions>]>> =
  {
    'shiviz.log': ['shiviz'],
    'perfetto.json.txt': ['perfetto'],
    'history.edn': ['edn'],
    'porcupine.json.txt': ['porcupine'],
    'mermaid.txt': ['mermaid'],
    'markdown.txt': ['markdown'],
    'cone.dot': ['dot'],
    'anomaly.dot': ['dot', { graph: 'anomaly' }],
    'states.dot': ['dot', { graph: 'states' }],
    'itf.json.txt': ['itf', { max: 3 }],
    'otlp.json.txt': ['otlp'],
    'events.csv': ['csv'],
    'history.csv': ['csv', { table: 'history' }],
    'rows.jsonl': ['jsonl'],
  };

describe('the exports of a small run', () => {
  it.each(Object.entries(FILES))('%s matches its golden file', async (file, [format, options]) => {
    const { text } = exported(run, format, options);
    await expect(stable(text, run)).toMatchFileSnapshot(join(GOLDEN, file));
  });

  it('are byte-identical for the same run', () => {
    for (const [format, options] of Object.values(FILES))
      expect(exported(toyRun(...STALE), format, options).text).toBe(
        exported(run, format, options).text,
      );
  });
});

describe('the terminal views of a small run', () => {
  const options = { style: PLAIN, width: Infinity, whole: false };
  const all = { from: 0, to: Infinity, nodes: null, kinds: null, operation: null, story: false };

  it.each([
    ['show.txt', { ...all }, PLAIN],
    ['show-story.txt', { ...all, story: true }, PLAIN],
    ['show-ascii.txt', { ...all, story: true }, { ...PLAIN, ascii: true }],
  ])('%s matches its golden file', async (file, filter, style) => {
    const lines = [...showLines(run, filter, { ...options, style })];
    await expect(stable(`${lines.join('\n')}\n`, run)).toMatchFileSnapshot(join(GOLDEN, file));
  });

  it('the causal chain matches its golden file', async () => {
    const lines = [...whyLines(run, whyOf(run, violationRow(run)), options)];
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(join(GOLDEN, 'why.txt'));
  });
});
