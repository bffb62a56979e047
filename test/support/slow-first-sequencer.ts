import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Path fragments of the slowest files. They decide only the order, never which files run. */
const FIRST_FILES = [
  'playground.browser',
  'compat/documented',
  'compat/stored-files',
  'e2e/secrets',
  'packages/races',
  'excuses.long',
  'bundled/declared',
  'bundled/pairs',
  'mutants.long',
];

function rank({ moduleId }: TestSpecification): number {
  const index = FIRST_FILES.findIndex((part) => moduleId.includes(part));
  return index === -1 ? FIRST_FILES.length : index;
}

/**
 * Starts the slowest files of each project first, so that no processor idles at the end. Projects stay
 * together, because a worker serves only one.
 */
export class SlowFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort(
      (a, b) => a.project.name.localeCompare(b.project.name) || rank(a) - rank(b),
    );
  }
}
