import { join } from 'node:path';
import { expect, it } from 'vitest';

import type { ReplayOptions } from '../../../src/services/spec/service-options.ts';
import { createProject, type Files } from '../project/inspect/project-folder.ts';
import { listServices, PASSWORD, recordLogin, sanitize } from './record-login.ts';
import { run } from './support.ts';

const har = (entries: object[]): Files => ({ 'session.har': { log: { entries } } });

/** Replays the first file, and then writes a note with the session. */
async function replayAndWrite(login: string, files: Files, options?: ReplayOptions) {
  const file = join(createProject(files), Object.keys(files)[0]!);
  let seen;
  const { notes, hash } = await run({
    services: listServices(login),
    async setup({ http, replay }) {
      const { auth, recorded } = await replay('api', file, options);
      const form = new URLSearchParams({ _t: String(recorded['POST /notes _t']) });
      const body = login === 'form' ? form : { id: 1234567890123456789n };
      seen = { recorded, ...(await http.with(auth).post('api', '/notes', body)) };
    },
  });
  return { ...seen, hash, warnings: notes.map(({ message }) => message) };
}

it.each(['json', 'header', 'cookie', 'meta', 'script', 'form', 'bearer'])(
  'gets past a login with a token from: %s, although the recording ends with a logout',
  async (login) => {
    const entries = await recordLogin(login);
    const variants = [entries, sanitize(entries)];
    if (login !== 'script') variants.push(sanitize(entries, false));
    for (const variant of variants) {
      const { status, warnings, recorded } = await replayAndWrite(login, har(variant));
      expect([status, warnings]).toEqual([login === 'form' ? 302 : 201, []]);
      expect(recorded).toMatchObject({
        'POST /cadastro senha': PASSWORD,
        'POST /entrar senha': PASSWORD,
      });
    }
  },
);

it('is deterministic, and sends a large integer exactly', async () => {
  const files = har(await recordLogin('json'));
  const { hash, body } = await replayAndWrite('json', files);
  expect(body.sent).toBe('{"id":1234567890123456789}');
  expect((await replayAndWrite('json', files)).hash).toBe(hash);
});

it.each([
  ['json', /session\.har:\s+POST \/entrar responded 401, not 201 as recorded: .*Unknown user/],
  ['form', /POST \/entrar responded 302 to \/entrar, not 302 to \/notes as recorded/],
])('fails if the user of a %s login does not exist', async (login, message) => {
  const entries = (await recordLogin(login)).toSpliced(1, 1);
  await expect(replayAndWrite(login, har(entries))).rejects.toThrow(message);
});

it('names a token that it cannot correlate', async () => {
  const entries = sanitize(await recordLogin('script'), false);
  await expect(replayAndWrite('script', har(entries))).rejects.toThrow(
    /POST \/cadastro responded 403[^]*x-guard/,
  );
});

it('stops at `until`', async () => {
  const files = har(await recordLogin('json'));
  expect((await replayAndWrite('json', files, { until: 'POST /cadastro' })).status).toBe(401);
  await expect(replayAndWrite('json', files, { until: 'POST /x' })).rejects.toThrow(
    'no successful request POST /x',
  );
});

const ACCOUNT = '{ "usuario": "{{$randomUserName}}", "senha": "{{phrase}}" }';

it('follows the captures of an .http file, and warns of a request that fails', async () => {
  const post = (path: string, body: string) =>
    `###\nPOST http://localhost:3000${path}\nX-Guard: {{start.response.headers.X-Next}}\n\n${body}\n`;
  const text = `@phrase = abc\n# @name start\nGET http://localhost:3000/\n###\nGET /notes/7\n${post('/cadastro', ACCOUNT)}${post('/entrar', ACCOUNT)}${post('/sair', '')}`;
  const { status, warnings } = await replayAndWrite('header', { 'api.http': text });
  expect(status).toBe(201);
  expect(warnings).toEqual([expect.stringMatching(/api\.http: GET \/notes\/\{id\} responded 404/)]);
});

it('ends a Postman collection with its login, wherever the logout is', async () => {
  const post = (path: string, raw: string, exec = '') => ({
    request: { method: 'POST', url: `{{base}}${path}`, body: { mode: 'raw', raw } },
    event: [{ listen: 'test', script: { exec } }],
  });
  const collection = {
    auth: { type: 'bearer', bearer: { token: '{{jwt}}' } },
    variable: [{ key: 'phrase', value: 'abc' }],
    item: [
      post('/notes', '{"text": "too early"}'),
      post('/cadastro', ACCOUNT),
      post('/entrar', ACCOUNT, 'pm.environment.set("jwt", pm.response.json().chave)'),
      post('/sair', ''),
      post('/notes', '{"text": "too late"}'),
    ],
  };
  expect(await replayAndWrite('bearer', { 'c.json': collection })).toMatchObject({
    status: 201,
    warnings: [],
  });
});
