import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';

import { unpackReport } from '../../src/report/html/container.ts';
import type { ReportData } from '../../src/report/html/report-data.ts';

/** Returns the data that an HTML report embeds. */
export function readReport(file: string): ReportData {
  const [, data] = /id="data">\s*([\w+/=]+)/.exec(readFileSync(file, 'utf8'))!;
  return unpackReport(inflateRawSync(Buffer.from(data!, 'base64')));
}
