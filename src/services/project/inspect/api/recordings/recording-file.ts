import { statSync } from 'node:fs';

import { getKind, ProjectError, readText, showPath } from '../../../files/index.ts';

const MAX_MEGABYTES = 50;

/** @throws ProjectError */
export function readRecordingText(file: string): string {
  const checkSize = (size: number): void => {
    if (size > MAX_MEGABYTES * 1_000_000)
      throw new ProjectError(
        `the file is larger than the limit of ${MAX_MEGABYTES} MB`,
        'Export fewer requests. In a browser, filter by Fetch/XHR first.',
        showPath(file),
      );
  };
  if (getKind(file) === 'file') checkSize(statSync(file).size);
  const text = readText(file);
  // The file may have been compressed.
  checkSize(text.length);
  return text;
}

/** Chooses the environment that is meant for a developer's machine, or else the first. */
export function chooseEnvironment(names: readonly string[]): string | undefined {
  const find = (pattern: RegExp): string | undefined => names.find((name) => pattern.test(name));
  return find(/local/i) ?? find(/dev/i) ?? find(/test/i) ?? names[0];
}
