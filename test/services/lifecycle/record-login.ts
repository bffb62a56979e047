import type { HttpClient } from '../../../src/services/runtime/index.ts';
import { PROGRAMS, run } from './support.ts';

interface Message {
  readonly headers: { name: string }[];
  readonly content?: object;
}

type Entry = Record<'request' | 'response', Message>;

export const PASSWORD = 'not-for-git';

export const listServices = (login: string) => ({
  api: { entry: `${PROGRAMS}logins.cjs`, env: { LOGIN: login } },
});

/** Returns the HAR entries of a browser that registers, logs in, writes a note and logs out. */
export async function recordLogin(login: string): Promise<Entry[]> {
  const entries: Entry[] = [];
  await run({ services: listServices(login), setup: ({ http }) => browse(http, login, entries) });
  // No token of the recording is valid in another run, even with the same seed.
  const text = JSON.stringify(entries).replaceAll(/[\da-f]{4}(?=-4[\da-f]{3}-)/g, 'beef');
  return JSON.parse(text);
}

async function browse(http: HttpClient, login: string, entries: Entry[]): Promise<void> {
  const isForm = login === 'form';
  const mimeType = isForm ? 'application/x-www-form-urlencoded' : 'application/json';
  const toList = (fields: object) =>
    Object.entries(fields).map(([name, value]) => ({ name, value }));
  const joinCookies = (fields: object) => Object.entries(fields).map((pair) => pair.join('='));
  const headers: Record<string, string> = {};
  const cookies: Record<string, string> = {};
  let token = '';
  const send = async (
    path: string,
    fields?: Record<string, string>,
  ): Promise<Record<string, string>> => {
    const text =
      fields &&
      (isForm ? String(new URLSearchParams({ ...fields, _t: token })) : JSON.stringify(fields));
    const sent = {
      ...headers,
      cookie: joinCookies(cookies).join('; '),
      ...(text && { 'content-type': mimeType }),
    };
    const response = await http[fields ? 'post' : 'get']('api', path, text, { headers: sent });
    const received = { ...response.headers };
    delete received['set-cookie'];
    const body = typeof response.body === 'string' ? response.body : JSON.stringify(response.body);
    entries.push({
      request: {
        method: response.method,
        url: `http://localhost:3000${path}`,
        headers: toList(sent),
        postData: text && { mimeType, text },
      },
      response: {
        status: response.status,
        headers: [
          ...toList(received),
          ...joinCookies(response.cookies).map((value) => ({ name: 'Set-Cookie', value })),
        ],
        content: { mimeType: received['content-type'], text: body },
      },
    });
    Object.assign(cookies, response.cookies);
    if (!fields)
      token = received['x-next'] ?? cookies['XSRF'] ?? /[\da-f-]{36}/.exec(body)?.[0] ?? '';
    if (!isForm && token !== '') headers['x-guard'] = token;
    const { location } = received;
    return location === undefined
      ? response.body
      : (await send(location), { id: location.split('/')[2] });
  };
  const account = { usuario: 'ada', senha: PASSWORD };
  await send('/cadastro');
  await send('/cadastro', account);
  const { chave } = await send('/entrar', account);
  if (chave !== undefined) headers['authorization'] = `Bearer ${chave}`;
  const { id } = await send('/notes', { text: 'milk' });
  await send(`/notes/${id}`, { text: 'oat milk' });
  await send('/sair', {});
}

/** Removes what Chrome leaves out by default, and optionally the bodies of the responses. */
export function sanitize(entries: Entry[], keepsBodies = true): Entry[] {
  const filter = (headers: { name: string }[]) =>
    headers.filter(({ name }) => !/cookie|authorization/i.test(name));
  return entries.map(({ request, response }) => ({
    request: { ...request, headers: filter(request.headers) },
    response: {
      ...response,
      headers: filter(response.headers),
      content: { ...response.content, ...(!keepsBodies && { text: undefined }) },
    },
  }));
}
