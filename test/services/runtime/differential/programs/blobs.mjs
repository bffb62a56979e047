import * as buffer from 'node:buffer';
import { openAsBlob } from 'node:fs';
import { createServer } from 'node:http';
import { Readable } from 'node:stream';
import * as consumers from 'node:stream/consumers';

import { attempt, listen, print } from '../support/helpers.mjs';

const server = createServer((request, response) => {
  response.setHeader('content-type', request.headers['content-type'] ?? 'text/plain');
  request.pipe(response);
});
const url = `http://127.0.0.1:${await listen(server)}`;
const echo = (body) => fetch(url, { method: 'POST', body, duplex: 'half' });

const blob = new Blob(['he', new Blob(['llo']), new Uint8Array([33])], { type: 'Text/X' });
const file = new File([blob], 'a.txt', { lastModified: 5 });
const sources = {
  blob,
  file,
  slice: blob.slice(1, -1),
  empty: new Blob([]),
  clone: structuredClone(blob),
  consumed: await consumers.blob(Readable.from(['a', 'b'])),
  response: await (await echo(blob)).blob(),
};
for (const [name, one] of Object.entries(sources)) {
  print(name, one.size, one.type, await one.text(), [...(await one.bytes())]);
  print(await consumers.text(one.stream()), await (await echo(one)).text(), one instanceof Blob);
}
print(blob.constructor === Blob, file.constructor === File, buffer.File === File);
print(file.lastModified, Math.abs(new File([], 'now').lastModified - Date.now()) < 5_000);
print(await attempt(() => new File([])), blob instanceof File, Object.keys(blob));

const form = new FormData();
form.set('field', 'value');
form.set('file', file);
form.set('large', new Blob([new Uint8Array(300_000)]), 'large.bin');
form.set('disk', await openAsBlob('../support/certificates/root.pem'), 'root.pem');
for (const [name, value] of await (await echo(form)).formData())
  print(name, value instanceof File, value.name, (await new Response(value).text()).length);
server.close();
server.closeAllConnections();
