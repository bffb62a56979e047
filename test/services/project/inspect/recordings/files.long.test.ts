import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

import {
  findRecordingFiles,
  readRecordedRequests,
} from '../../../../../src/services/project/index.ts';
import { listProjectFiles } from '../../../../../src/services/project/inspect/list-files.ts';
import { createProject } from '../project-folder.ts';
import { read, readError, summarize } from './read.ts';

const DOUBLING = Array.from({ length: 15 }, (_, at) => `@v${at} = ${`{{v${at + 1}}}`.repeat(9)}`);

test.each([
  ['a.har', '{"log": {\n"token": leak}}', ':2'],
  ['a.har', '{"log": {"entries": [\n{"token": "leak', ':2'],
  ['a.har', '{"log": {\n"entries": "leak"}}', ':2'],
  ['a.har', '{"log": {"entries": [\n\n{"request": {"url": "leak"}}]}}', ':3'],
  ['a.har', '{"log": {"entries": []}}', ''],
  ['a.json', '{"requests": []}', ':1'],
  ['a.json', '{"values": ["leak"]}', ':1'],
  ['a.json', '["leak"]', ':1'],
  ['a.json', '{"item": [\n"leak"]}', ':2'],
  [
    'a.json',
    '{"item": [\n{"request": {"url": "a", "header": "Content-Type: application/json", "body": {"mode": "raw", "raw": "{leak"}}}]}',
    ':2',
  ],
  ['a.json', `${'{"item": ['.repeat(60)}${']}'.repeat(60)}`, ':1'],
  ['a.json', '{"item": [{"request":\n{"method": "leak."}}]}', ':2'],
  ['a.http', '\nleak', ':2'],
  ['a.http', 'POST /a\n{"token": "leak"}', ':2'],
  ['a.http', '\nPOST /a\nContent-Type: application/json\n\n{"token": leak}', ':2'],
  ['a.http', 'GET /a\n\n> {% leak', ':3'],
  ['a.http', '@a = leak{{a}}\nGET /{{a}}', ':2'],
  ['a.http', `GET /{{v0}}\n${DOUBLING.join('\n')}`, ':1'],
  ['a.http', 'OPTIONS /a', ''],
  ['a.http', 'GET /a\n###\n'.repeat(10_001), ''],
])(
  'case %#: a malformed %s is reported with its place and a fix, and no value',
  (name, text, line) => {
    const { place, message, fix } = readError({ [name]: text });
    expect(place?.split(/[\\/]/).at(-1)).toBe(name + line);
    expect(fix).not.toBe('');
    expect(message + fix).not.toContain('leak');
  },
);

const GOOD = { method: 'GET', url: 'http://localhost/items' };

test.each([
  ['a.http', 'GET /items\n###\nPOST /stores\nContent-Type: application/json\n\n{ "name": "leak', 3],
  ['a.http', 'leak\n###\nGET /items', 1],
  ['a.http', 'POST /stores\n{ "leak": 1 }\n###\nGET /items', 2],
  ['a.http', 'POST /stores\n\n> {% leak\n###\nGET /items', 3],
  [
    'a.json',
    `{"item": [{"request": ${JSON.stringify(GOOD)}},\n{"request": {"method": "leak."}}]}`,
    2,
  ],
  [
    'a.har',
    `{"log": {"entries": [{"request": ${JSON.stringify(GOOD)}},\n{"request": "leak"}]}}`,
    2,
  ],
])('case %#: one bad request in %s is a warning', (name, text, line) => {
  const api = read({ [name]: text });
  expect(Object.keys(summarize(api))).toEqual(['GET /items']);
  expect(api.warnings).toEqual([expect.stringContaining(`${name}:${line}: `)]);
  expect(api.warnings[0]).not.toContain('leak');
});

test('refuses a file above the size limit', () => {
  const file = join(createProject({ 'a.har': '' }), 'a.har');
  truncateSync(file, 50_000_001);
  expect(() => readRecordedRequests(file)).toThrow('50 MB');
});

test('reads thousands of operations', () => {
  const text = Array.from(
    { length: 3000 },
    (_, at) => `GET /${[...String(at)].map((digit) => 'abcdefghij'[Number(digit)]).join('')}`,
  );
  expect(read({ 'a.http': text.join('\n###\n') }).operations).toHaveLength(3000);
});

test('finds recordings, also in test folders', () => {
  const collection = { info: { _postman_id: '1' }, item: [] };
  const found = [
    'api.http',
    'docs/postman.json',
    'test/a.har',
    'e2e/b.rest',
    'api/tests/c.postman_collection.json',
  ];
  const folder = createProject({
    ...Object.fromEntries(found.map((file) => [file, collection])),
    'api/package.json': {},
    'collection.json': { items: [] },
    'local.postman_environment.json': { values: [] },
    'test/node_modules/a/a.har': '',
  });
  expect(findRecordingFiles(folder, listProjectFiles(folder))).toEqual(found);
});
