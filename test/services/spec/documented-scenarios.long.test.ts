// Compiles every YAML block of the pages. A fragment is added to a base that supplies what it omits.

import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { parse } from 'yaml';

import { compileSource } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { compileServicesFile } from '../../../src/services/define/service-file.ts';
import { pagesOf } from '../../../tools/docs/pages.mjs';

const ROOT = join(import.meta.dirname, '../../..');

const RAFT = { protocol: 'raft', topology: { servers: 5 } };
const withDatabase = (db: object): object => ({
  name: 'fragment',
  services: { api: { entry: 'api.js' }, db },
  duration: '90s',
});
/** The bases of the pages whose fragments are not about Raft. */
const BASES: Readonly<Record<string, object>> = {
  'docs/guides/failover.md': withDatabase({ mongodb: { members: 3 } }),
  'docs/reference/request-triggers.md': withDatabase({ redis: {} }),
  'docs/reference/service-faults.md': withDatabase({ redis: {} }),
  'docs/reference/time.md': { name: 'fragment' },
};

const READMES = ['examples', 'templates', 'benchmarks'].flatMap((folder) =>
  globSync(`${folder}/{,*/}README.md`, { cwd: ROOT }),
);
const blocks = [...pagesOf(ROOT), ...READMES].flatMap((page) => {
  const text = readFileSync(join(ROOT, page), 'utf8');
  return [...text.matchAll(/```ya?ml\n([^]*?)```/g)].map(({ 1: yaml, index }) => ({
    page,
    line: text.slice(0, index).split('\n').length,
    yaml: yaml!,
  }));
});

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-pages-'));
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

it('the pages show scenarios', () => {
  expect(blocks.length).toBeGreaterThan(10);
});

it.each(blocks)('the scenario at $page:$line loads', ({ page, yaml }) => {
  const shown = parse(yaml) as object;
  const document =
    'protocol' in shown
      ? shown
      : { ...(BASES[page] ?? ('services' in shown ? {} : RAFT)), ...shown };
  const file = join(folder, 'shown.yaml');
  for (const [, entry] of JSON.stringify(document).matchAll(/"entry":"(.*?)"/g)) {
    mkdirSync(dirname(join(folder, entry!)), { recursive: true });
    writeFileSync(join(folder, entry!), 'exports.client = () => {};\n');
  }
  const { scenario } =
    'services' in document
      ? compileServicesFile(document, file)
      : compileSource(document, file, PROTOCOLS);
  expect(scenario.warnings ?? []).toEqual([]);
});
