import { readFileSync, writeFileSync } from 'node:fs';

import { IS_RECORDING } from './mode.ts';
import { pack, unpack } from './packed.ts';

type Rows = readonly (readonly string[])[];

const locate = (name: string): URL => new URL(`../golden/${name}.json`, import.meta.url);

/** Returns a real server's responses from `test/golden`, with one row for each sequence. */
export function readRecording(name: string): Rows {
  return unpack(readFileSync(locate(name), 'utf8'));
}

/** Replaces a recording if `CONFORMANCE=record` is set. */
export function updateRecording(name: string, rows: Rows): void {
  if (IS_RECORDING) writeFileSync(locate(name), pack(rows));
}
