import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';

import { writeCorpusScenario } from '../../src/cli/runs/corpus-scenario.ts';
import { readSubject } from '../../src/search/index.ts';
import { addVariables } from '../../src/util/index.ts';

const TEXT = 'name: entry\nprotocol: raft\n';
const folder = mkdtempSync(join(tmpdir(), 'corpus-scenario-'));
afterAll(() => rmSync(folder, { recursive: true }));

function addAgain(earlier: string, source: string): string {
  const file = join(folder, 'entry.yaml');
  writeFileSync(file, earlier);
  writeFileSync(join(folder, 'entry.expect.json'), '{"format":"splitbrain-corpus/1"}');
  writeCorpusScenario(file, readSubject(source, file).document, source, true);
  return readFileSync(file, 'utf8');
}

it('leaves an entry that is up to date as it is', () => {
  const earlier = `protocol:   raft # mine\nname: entry\n`;
  expect(addAgain(earlier, TEXT)).toBe(earlier);
});

it('copies a new comment, and keeps the earlier ones', () => {
  expect(addAgain(`# first\n${TEXT}`, `# second\n${TEXT}`)).toBe(`# first\n# second\n${TEXT}`);
});

it.each(['title: open-sesame-42\n', '# open-sesame-42\n'])('masks the stored secret %j', (line) => {
  addVariables([['DB_PASSWORD', 'open-sesame-42']]);
  expect(addAgain(line + TEXT, line + TEXT)).not.toContain('sesame');
});
