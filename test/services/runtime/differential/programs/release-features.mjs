// Library code that only some Node.js releases have, or that calls other native functions in each
// of them.
import dns from 'node:dns/promises';
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import { pipeline } from 'node:stream/promises';
import { text } from 'node:stream/consumers';
import { setImmediate } from 'node:timers/promises';
import zlib from 'node:zlib';

for (const host of ['::', '::0', '0:0:0:0:0:0:0:0', '0.0.0.0']) {
  const server = http.createServer((_, response) => response.end('reached')).listen(0, host);
  await once(server, 'listening');
  const request = http.get({ host: '127.0.0.1', port: server.address().port, agent: false });
  const [response] = await once(request, 'response');
  const isRecent = Math.abs(Date.parse(response.headers.date) - Date.now()) < 60_000;
  console.log(host, await text(response), isRecent);
  server.close();
}
console.log(await dns.lookup('::1'));

// More than one flow-control window in each direction, with a slow reader.
const echo = http2.createServer((request, response) => void pipeline(request, response));
await once(echo.listen(0, '127.0.0.1'), 'listening');
const session = http2.connect(`http://127.0.0.1:${echo.address().port}`);
let size = 0;
for await (const chunk of session.request({ ':method': 'POST' }).end(Buffer.alloc(400_000))) {
  size += chunk.length;
  await setImmediate();
}
console.log('http2', size);
session.close();
echo.close();

if (zlib.zstdCompressSync)
  console.log(String(zlib.zstdDecompressSync(zlib.zstdCompressSync('zstd'))));
console.log(zlib.crc32('checksum'));
if (http.websocketMask) {
  const [key, output] = [Buffer.from([1, 2, 3, 250]), Buffer.alloc(9)];
  http.websocketMask(Buffer.from('masked'), key, output, 2, 6);
  console.log(output.toString('hex'));
}
if (zlib.ZipEntry) {
  const entry = await zlib.ZipEntry.create('é.txt', Buffer.from('zipped'.repeat(50)));
  const archive = Buffer.concat(await Array.fromAsync(zlib.createZipArchive([entry])));
  const read = new zlib.ZipBuffer(archive).get('é.txt');
  console.log(read.name, (await read.content()).length);
}
