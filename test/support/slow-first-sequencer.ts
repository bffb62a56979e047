import { BaseSequencer, type TestSpecification } from 'vitest/node';

import { SLOW_FILES } from './slow-files.ts';

/** Path fragments in starting order. */
const FIRST_FILES = [
  'compat/stored-files',
  'e2e/guides',
  'conformance/replication/',
  'bundled/declared.long',
  'discovery/init.long',
  'e2e/failure-loop',
  'packages/run-counts',
  'e2e/measured-pages',
  'browser/lessons',
  'browser/playground',
  ...SLOW_FILES,
];

function rank({ moduleId }: TestSpecification): number {
  const index = FIRST_FILES.findIndex((part) => moduleId.includes(part));
  return index === -1 ? FIRST_FILES.length : index;
}

/**
 * Starts the slowest files first, so that no processor idles at the end. In a fresh checkout vitest
 * orders files by size, and the slowest files are small.
 */
export class SlowFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}
