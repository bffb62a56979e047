import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Path fragments of the slowest files. They decide only the order, never which files run. */
const FIRST_FILES = [
  'compat/stored-files',
  'entrances/same-verdict',
  'entrances/one-run',
  'tutorial/chapters',
  'experiments/catalogue',
  'e2e/guides',
  'runners/first-test',
  'discovery/init.long',
  'hidden-writes',
  'packages/races',
  'packages/job-cache',
  'e2e/failure-loop',
  'e2e/portable-project',
  'bundled/declared',
  'runners/test-files',
  'e2e/secrets',
  'useless-systems',
  'site.browser',
];

function rank({ moduleId, project }: TestSpecification): number {
  const index = FIRST_FILES.findIndex((part) => moduleId.includes(part));
  if (index !== -1) return index;
  // The project `long` has the most short files, which fill the gaps at the end.
  return FIRST_FILES.length + (project.name === 'long' ? 1 : 0);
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
