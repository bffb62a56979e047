// The service of the self-test. It uses each built-in module that runs on simulated bindings, and
// throws if one misbehaves. `cli/doctor/self-test-process.ts` reads its progress from
// SELF_TEST_STEP.
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { createServer, get, type IncomingMessage } from 'node:http';
import { connect, createServer as createHttp2Server } from 'node:http2';
import { text } from 'node:stream/consumers';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gunzipSync, gzip } from 'node:zlib';

const HTTP_PORT = 3000;
const HTTP2_PORT = 3001;
const BODY = 'self-test';

/** Each returns {@link BODY} if it works. */
const CHECKS: Readonly<Record<string, () => Promise<string>>> = {
  timers: async () => setImmediate(await setTimeout(10, BODY)),
  fs: async () => {
    await writeFile('/tmp/self-test', BODY);
    return (await readFile('/tmp/self-test')).equals(readFileSync('/tmp/self-test')) ? BODY : '';
  },
  zlib: async () => gunzipSync(await promisify(gzip)(BODY)).toString(),
  dns: async () => ((await lookup('localhost')).address === '127.0.0.1' ? BODY : ''),
  http: async () => {
    const server = createServer((_request, response) => response.end(BODY));
    await once(server.listen(HTTP_PORT, '::'), 'listening');
    const [response] = (await once(get(`http://localhost:${HTTP_PORT}`), 'response')) as [
      IncomingMessage,
    ];
    return text(response);
  },
  fetch: async () => (await fetch(`http://localhost:${HTTP_PORT}`)).text(),
  http2: async () => {
    const server = createHttp2Server((_request, response) => response.end(BODY));
    await once(server.listen(HTTP2_PORT), 'listening');
    return text(connect(`http://localhost:${HTTP2_PORT}`).request());
  },
};

async function runChecks(): Promise<void> {
  for (const [name, check] of Object.entries(CHECKS)) {
    process.env['SELF_TEST_STEP'] = name;
    const result = await check();
    if (result !== BODY) throw new Error(`expected "${BODY}", got "${result}"`);
  }
  process.env['SELF_TEST_STEP'] = 'done';
}

void runChecks();
