import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { AmbientGuard } from '../../../../sim/guard/guard.ts';
import { hashText } from '../typescript/compile-cache.ts';
import { DISK } from '../typescript/source-files.ts';
import { isNodeCoverageEnabled, reportToNodeCoverage } from './node-coverage.ts';
import type { ScriptMap } from './script-map.ts';
import { encodeMap, formatMapComment } from './source-map.ts';
import { isVitestCoverageEnabled, reportToVitest } from './vitest-coverage.ts';

const inspector = process.features.inspector ? process.getBuiltinModule('node:inspector') : null;

/** Returns true if a debugger is attached or can attach, as with `node --inspect`. */
export function isInspectorOpen(): boolean {
  return AmbientGuard.runUnguarded(() => inspector?.url() !== undefined);
}

export function isCoverageEnabled(): boolean {
  return isNodeCoverageEnabled() || isVitestCoverageEnabled();
}

/** Returns the comments that tell debuggers and coverage tools about the source of a script. */
export function annotateScript(map: ScriptMap): string {
  return AmbientGuard.runUnguarded(
    () =>
      (isCoverageEnabled() ? annotateForCoverage(map) : '') +
      (isInspectorOpen() ? annotateForDebugger(map) : ''),
  );
}

/**
 * Coverage tools would apply the script's offsets to the file, and merge them with those of an
 * ordinary import. The script therefore gets a URL of its own, below the file's so that the same
 * `include` and `exclude` patterns match. Tools that know nothing more about it skip it.
 */
function annotateForCoverage(map: ScriptMap): string {
  const { path, text } = map.script;
  const { href } = pathToFileURL(join(path, hashText(text).slice(0, 8), basename(path)));
  // V8 ignores a URL that contains a quote.
  const url = href.replaceAll("'", '%27');
  if (isNodeCoverageEnabled()) reportToNodeCoverage(url, map);
  if (isVitestCoverageEnabled()) reportToVitest(url, map);
  return `\n//# sourceURL=${url}`;
}

function annotateForDebugger(map: ScriptMap): string {
  const pairs = map
    .listTokens()
    .map(([offset, source]) => [map.lines.toPosition(offset), source] as const);
  const sources: string[] = [];
  const encoded = encodeMap(pairs, (file) => {
    sources.push(file);
    return pathToFileURL(file).href;
  });
  // Chrome DevTools does not read `file:` URLs.
  return formatMapComment({ ...encoded, sourcesContent: sources.map(tryRead) });
}

function tryRead(file: string): string | null {
  return DISK.kind(file) === 'file' ? DISK.read(file) : null;
}
