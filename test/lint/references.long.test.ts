import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';

const SCRIPT = fileURLToPath(new URL('../../tools/lint/references.mjs', import.meta.url));
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-references-'));
  mkdirSync(join(folder, 'docs'));
  writeFileSync(join(folder, 'docs', 'here.md'), 'A page.\n');
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

function lint(file: string, text: string): string {
  writeFileSync(join(folder, file), text);
  const { status, stderr } = spawnSync(process.execPath, [SCRIPT, folder], { encoding: 'utf8' });
  expect(status).toBe(stderr === '' ? 0 : 1);
  return stderr;
}

it.each([
  ['a row of a list of bugs', 'a.ts', '/** Releases late (RL-B12). */', 'RL-B12'],
  ['a numbered bug', 'a.yaml', "source: 'B047'", 'B047'],
  ['a private design', 'a.ts', '// The order of DESIGN §1.', 'DESIGN §'],
  ['a document without a name', 'a.md', 'As the seed document says.', 'seed document'],
  ['notes', 'a.ts', '// See reference/raft.md.', 'reference/raft.md'],
  ['a section of notes', 'a.ts', '// How it is told (notes.md b.6).', 'notes.md b.6'],
  ['a folder beside the repository', 'a.md', 'Read ../shared/notes.txt.', 'shared/notes.txt'],
  ['a page that is gone', 'a.ts', '// What it means: docs/gone.md.', 'docs/gone.md'],
  ['a test that was renamed', 'a.md', 'Held by `test/old.test.ts`.', 'test/old.test.ts'],
  ['the end of a path that is gone', 'a.md', 'See `ghost/witness.ts`.', 'ghost/witness.ts'],
  ['a link that leads nowhere', 'a.md', 'See [there](docs/gone.html#top).', 'docs/gone.html'],
])('finds %s', (_, file, text, words) => {
  expect(lint(file, `first line\n${text}\n`)).toContain(`${file}:2: "${words}`);
});

it('accepts papers, specifications, public issues and existing pages', () => {
  const text = `Raft §5.4.2, Figure 8; RFC 1123 §4.2.3.1; etcd-io/etcd#11456; CURATOR-604; UTF-8; S3; AC1.
[Here](docs/here.md#top), https://example.org/docs, docs/here.md; \`../shared/histories\` may be missing.
`;
  expect(lint('a.md', text)).toBe('');
});
