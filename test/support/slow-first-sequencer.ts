import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Path fragments in starting order. Files that mostly wait for a server alternate with busy ones.
 */
const SLOW_FILES = [
  'discovery/init.long',
  'e2e/guides',
  'conformance/replication/',
  'runners/first-test',
  '-real.long',
  'discovery/loop.long',
  'compat/stored-files',
  'runtime/watchdog',
  'packages/project-guide',
  'redis-restarts',
  'packages/run-counts',
  'mongodb-commands/probes',
  'campaign/cli.long',
  'campaign/heap',
  'packages/races',
  'packages/job-cache',
  'experiments/catalogue',
  'benchmarks/bugs.long',
  'e2e/portable-project',
  'e2e/measured-pages',
  'packages/postgres',
  'e2e/changed',
  'e2e/documented-commands',
  'e2e/progress',
  'e2e/experiments',
  'renaming/renaming',
  'bundled/every-seed',
  'bundled/declared.long',
  'browser/lessons',
  'browser/playground',
];

function rank({ moduleId }: TestSpecification): number {
  const index = SLOW_FILES.findIndex((part) => moduleId.includes(part));
  return index === -1 ? SLOW_FILES.length : index;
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
