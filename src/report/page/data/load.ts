import { unpackReport } from '../../html/container.ts';
import type { ReportData } from '../../html/report-data.ts';
import { unpackText } from './unpack-text.ts';

/** Reads the report that stands in the page. @throws Error with a sentence for people. */
export async function loadReport(base64: string): Promise<ReportData> {
  // The page has said that this browser is too old for it: nothing may draw over that.
  if (!('toReversed' in Array.prototype)) return new Promise(() => undefined);
  return unpackReport(await unpackText(base64));
}
