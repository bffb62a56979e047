// Overview: Builds the self-contained HTML report. `collect-run.ts` and `collect-history.ts` turn a
// run or a history into the data described in `report-data.ts`, and `run-probe.ts` records node
// states during the run. `container.ts` packs that data into delta-encoded varint columns. This
// file compresses the result and embeds it in the page that is built from `../../page`.

import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';

import { maskSecrets, packagePath } from '../../util/index.ts';
import { packReport } from './container.ts';
import type { PlaygroundData } from './playground-data.ts';
import type { ReportData } from './report-data.ts';

/** Placeholders for the data and the title. Each occurs once in a template. */
const DATA_PLACEHOLDER = '@@splitbrain-report-data@@';
const TITLE_PLACEHOLDER = '@@splitbrain-report-title@@';

/** Thrown when the page templates are missing because the checkout has not been built. */
export class PageMissingError extends Error {
  constructor(file: string) {
    super(`${file} is missing: run \`npm run build\` to build the report page`);
    this.name = 'PageMissingError';
  }
}

/**
 * Renders a report as one self-contained HTML file. The output depends only on the data and
 * template.
 */
export function renderReport(report: ReportData): string {
  const needsSimulator =
    report.live !== null || report.runs.some(({ head }) => head.playground !== undefined);
  return fillTemplate(
    needsSimulator ? 'playground.html' : 'report.html',
    packReport(report),
    report.title,
  );
}

/** Renders the playground as one self-contained HTML file. */
export function renderPlayground(data: PlaygroundData): string {
  return fillTemplate('playground.html', JSON.stringify(data), 'splitbrain playground');
}

function fillTemplate(name: string, content: Uint8Array | string, pageTitle: string): string {
  const template = readTemplate(name);
  const data = deflateRawSync(content, { level: 6, memLevel: 9 }).toString('base64');
  const title = escapeHtml(maskSecrets(pageTitle));
  // Neither base64 nor escaped text can close its HTML element. The replacer functions keep `$` in
  // the title from being read as a replacement pattern.
  return template.replace(DATA_PLACEHOLDER, () => data).replace(TITLE_PLACEHOLDER, () => title);
}

function readTemplate(name: string): string {
  const file = packagePath(`dist/page/${name}`);
  try {
    return readFileSync(file, 'utf8');
  } catch {
    throw new PageMissingError(file);
  }
}

function escapeHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
