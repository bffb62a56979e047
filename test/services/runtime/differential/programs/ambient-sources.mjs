// Functions that read the clock or the disk in ways that their names do not show.

import crypto from 'node:crypto';
import { once } from 'node:events';
import { mkdtempDisposableSync, openAsBlob, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import * as web from 'node:stream/web';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import util from 'node:util';
import { ZipEntry } from 'node:zlib';

import { attempt, listen, print, readPem } from '../support/helpers.mjs';

async function main() {
  using folder = mkdtempDisposableSync(`${tmpdir()}/keys-`);
  writeFileSync(`${folder.path}/blob`, 'abc');
  const blob = await openAsBlob(`${folder.path}/blob`);
  print(await blob.slice(1).text());
  writeFileSync(`${folder.path}/blob`, 'changed');
  print(await attempt(() => blob.text()), await attempt(() => text(blob.slice(1).stream())));

  const key = crypto.createPrivateKey(readPem('key'));
  for (const [index, encoding] of [
    { format: 'pem' },
    { format: 'der' },
    { format: 'pem', cipher: 'aes-128-cbc', passphrase: 'secret' },
  ].entries()) {
    const url = pathToFileURL(`${folder.path}/${index}`);
    writeFileSync(url, key.export({ type: 'pkcs8', ...encoding }));
    const input = encoding.cipher ? { key: url, passphrase: 'secret' } : url;
    const signatures = [
      crypto.sign('sha256', 'a', input),
      new crypto.Sign('sha256').update('a').sign(input),
    ];
    print(
      crypto.createPrivateKey(input).equals(key),
      signatures.map((one) => crypto.verify('sha256', 'a', key, one)),
    );
  }
}
await main();

for (const zone of ['UTC', 'Asia/Tokyo']) {
  process.env.TZ = zone;
  print('zip', Math.abs(ZipEntry.createSync('a', Buffer.of(1)).modified - Date.now()) < 60_000);
}
const before = performance.now();
const { startTime } = new PerformanceMark('mark');
print('mark', before <= startTime && startTime <= performance.now());

// A line feed that comes long after its carriage return starts another line.
const input = new PassThrough();
const lines = Array.fromAsync(createInterface({ input }));
input.write('a\r');
await sleep(150);
input.end('\nb\r\nc');
print(await lines);

const calls = [];
const debounced = util.debounce((value) => calls.push(value), 10);
await Promise.all([debounced(1), debounced(2)]);
const throttled = util.throttle(() => Date.now(), 1, 30);
const [first, second] = await Promise.all([throttled(), throttled()]);
print(calls, second - first >= 20);

const compressed = ReadableStream.from([Buffer.from('packed')]).pipeThrough(
  new web.CompressionStream('gzip'),
);
print(
  web.CompressionStream === CompressionStream,
  await text(compressed.pipeThrough(new DecompressionStream('gzip'))),
);

print(
  await attempt(() => text(ReadableStream.from([1]).pipeThrough(new CompressionStream('gzip')))),
);

const url = URL.createObjectURL(new Blob(['blob']));
print(await (await fetch(url)).text());
URL.revokeObjectURL(url);
print(await attempt(() => fetch(url)));

const observed = new Promise((resolve) => {
  new PerformanceObserver((list, observer) => {
    observer.disconnect();
    resolve(list.getEntries()[0].name);
  }).observe({ type: 'http' });
});
const server = createServer((_, response) => response.end());
const port = await listen(server);
print(process.getActiveResourcesInfo().includes('TCPServerWrap'));
await (await fetch(`http://127.0.0.1:${port}/`)).text();
print(await observed, performance.getEntriesByType('resource').length > 0);
server.close();

process.removeAllListeners('warning');
util.deprecate(() => {}, 'old', 'OLD1')();
print((await once(process, 'warning'))[0].code);
print(util.getCallSites()[0].scriptName === import.meta.url, util.inspect(Promise.resolve(1)));
sessionStorage.theme = 'dark';
print({ ...sessionStorage }, sessionStorage.getItem('theme'), crypto.webcrypto instanceof Crypto);
process.finalization.register(server, (_, event) => print('finalized at', event));
