import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Path fragments in starting order. Files that mostly wait for a server alternate with busy ones.
 */
const SLOW_FILES = [
  'runners/first-test',
  'e2e/guides',
  'conformance/replication/',
  '-real.long',
  'runtime/watchdog',
  'bundled/every-seed',
  'runners/types',
  'servers/mysql.long',
  'packages/packages',
  'packages/postgres',
  'packages/lock',
  'redis-restarts',
  'servers/kafka',
  'checker/mutation',
  'raft/mutants.long',
  'notification/sweep',
  'selfcheck-load',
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
