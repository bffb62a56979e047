// Exercises the zlib calls that a real process runs in its thread pool.
import { Readable, Transform, Writable } from 'node:stream';
import { finished, pipeline } from 'node:stream/promises';
import { buffer, text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import * as zlib from 'node:zlib';

const long = Array.from({ length: 20_000 }, (_, index) => (index * index).toString(36)).join(' ');

for (const [pack, unpack] of [
  [zlib.gzip, zlib.gunzip],
  [zlib.deflate, zlib.unzip],
  [zlib.deflateRaw, zlib.inflateRaw],
  [zlib.brotliCompress, zlib.brotliDecompress],
]) {
  const packed = await promisify(pack)(long);
  const unpacked = await promisify(unpack)(packed);
  console.log(packed.length < long.length, unpacked.toString() === long);
}
zlib.gunzip('no gzip', (error) => console.log(error.code, error.message));
await promisify(setTimeout)(20);

const upper = new Transform({
  transform: (chunk, _, done) => done(null, chunk.toString().toUpperCase()),
});
const parts = [];
const end = new Writable({
  write: (chunk, _, done) => {
    parts.push(chunk);
    setImmediate(done);
  },
});
await pipeline(Readable.from([long, 'end']), zlib.createGzip(), zlib.createGunzip(), upper, end);
console.log(Buffer.concat(parts).toString() === `${long}end`.toUpperCase());

const flushed = zlib.createGzip();
flushed.write('hello');
flushed.flush(() => console.log('flushed', flushed.read().length > 0));
await promisify(setTimeout)(20);
flushed.end();
await finished(flushed.resume());

const broken = zlib.createGunzip();
broken
  .on('error', (error) => console.log('stream', error.code))
  .on('close', () => console.log('closed'));
broken.end('not at all');
await promisify(setTimeout)(20);

for (const format of ['gzip', 'deflate', 'deflate-raw']) {
  const packed = new Blob([long]).stream().pipeThrough(new CompressionStream(format));
  console.log((await text(packed.pipeThrough(new DecompressionStream(format)))) === long);
}
try {
  new CompressionStream('zip');
} catch (error) {
  console.log(error.name, error.code);
}
console.log((await buffer(Readable.from(['a', 'b']).pipe(zlib.createDeflate()))).length);
