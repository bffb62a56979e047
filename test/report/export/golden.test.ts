import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { ExportOptions } from '../../../src/report/export/exporter.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { formatListing } from '../../../src/report/show/show-lines.ts';
import { formatCausalChain } from '../../../src/report/show/why-lines.ts';
import type { RecordedRun } from '../../../src/report/trace/recorded-run.ts';
import { findViolationRow } from '../../../src/report/trace/violation-row.ts';
import { traceCausalChain } from '../../../src/report/trace/causal-chain.ts';
import { exportRun, STALE, toyRun } from './export-text.ts';

const GOLDEN = join(import.meta.dirname, '..', '..', 'golden', 'seeing');
const run = toyRun(...STALE);

/** Masks the trace hash, which changes with the engine, and the source paths. */
function maskUnstableParts(text: string, { result: { hash } }: RecordedRun): string {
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
    const { text } = exportRun(run, format, options);
    await expect(maskUnstableParts(text, run)).toMatchFileSnapshot(join(GOLDEN, file));
  });

  it('are byte-identical for the same run', () => {
    for (const [format, options] of Object.values(FILES))
      expect(exportRun(toyRun(...STALE), format, options).text).toBe(
        exportRun(run, format, options).text,
      );
  });
});

describe('the terminal views of a small run', () => {
  const options = { style: PLAIN, width: Infinity, whole: false };
  const all = { from: 0, to: Infinity, nodes: null, kinds: null, operation: null, timeline: false };

  it.each([
    ['show.txt', { ...all }, PLAIN],
    ['show-story.txt', { ...all, timeline: true }, PLAIN],
    ['show-ascii.txt', { ...all, timeline: true }, { ...PLAIN, ascii: true }],
  ])('%s matches its golden file', async (file, filter, style) => {
    const lines = [...formatListing(run, filter, { ...options, style })];
    await expect(maskUnstableParts(`${lines.join('\n')}\n`, run)).toMatchFileSnapshot(
      join(GOLDEN, file),
    );
  });

  it('the causal chain matches its golden file', async () => {
    const lines = [
      ...formatCausalChain(run, traceCausalChain(run, findViolationRow(run)), options),
    ];
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(join(GOLDEN, 'why.txt'));
  });
});
