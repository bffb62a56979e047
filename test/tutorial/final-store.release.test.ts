import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';

import { FIRST_SEED } from '../support/seeds.ts';
import { CHAPTERS, CHECK_TYPES, TutorialProject } from './follow-tutorial.ts';

const TIMEOUT_MS = 1_800_000;

let project: TutorialProject;
beforeAll(() => {
  project = new TutorialProject();
  for (const page of CHAPTERS) project.follow(page);
  project.run(CHECK_TYPES);
}, TIMEOUT_MS);
afterAll(() => project.remove());

it('the final store passes new seeds', { timeout: TIMEOUT_MS }, () => {
  const seeds = `${FIRST_SEED}..${FIRST_SEED + 29}`;
  project.run(`npx splitbrain fuzz --seeds ${seeds} --json > result.json`);
  expect(JSON.parse(readFileSync(join(project.folder, 'result.json'), 'utf8')).failed).toBe(0);
});

// The last chapter does this for the fourth bug.
it.each([
  ['lost-write', 'disk.ts', 'fs.existsSync(file)', 'false'],
  [
    'stale-read',
    'store.ts',
    "return refuse('not the primary');\n      const value",
    'return state.copy.data[key];\n      const value',
  ],
  [
    'two-primaries',
    'store.ts',
    "await askMajority({ type: 'vote', ...state }).catch(() => null)",
    '[]',
  ],
])(
  'the saved failure %s fails when its bug is back',
  { timeout: TIMEOUT_MS },
  (name, file, fix, bug) => {
    const path = join(project.folder, file);
    const code = readFileSync(path, 'utf8');
    onTestFinished(() => writeFileSync(path, code));
    expect(code).toContain(fix);
    writeFileSync(path, code.replace(fix, bug));
    // Not product wording: a command of the reader.
    project.run('npx splitbrain corpus verify --effort 0.05 --json > result.json # exits with 1');
    const { entries } = JSON.parse(readFileSync(join(project.folder, 'result.json'), 'utf8'));
    expect(entries).toContainEqual(expect.objectContaining({ name, outcome: 'failed' }));
  },
);
