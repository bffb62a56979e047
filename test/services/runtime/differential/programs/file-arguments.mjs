// Behaviour of `fs` and `zlib` that Node.js implements in native code.
import fs from 'node:fs';
import zlib from 'node:zlib';

import { attempt, print } from '../support/helpers.mjs';

using folder = fs.mkdtempDisposableSync(`${import.meta.dirname}/arguments-`);
process.chdir(folder.path);
const bytes = Buffer.from('x');

const calls = {
  close: (fd) => fs.close(fd, () => {}),
  fsync: (fd) => fs.fsyncSync(fd),
  fstat: (fd) => fs.fstatSync(fd),
  fchmod: (fd) => fs.fchmodSync(fd, 0o600),
  ftruncate: (fd) => fs.ftruncateSync(fd),
  read: (fd) => fs.readSync(fd, bytes),
  write: (fd) => fs.writeSync(fd, 'text'),
  writev: (fd) => fs.writevSync(fd, [bytes]),
};
for (const [name, call] of Object.entries(calls))
  for (const fd of [undefined, -1, '3', 1.5]) print(name, await attempt(() => call(fd)));

const fd = fs.openSync('file', 'w');
fs.writeSync(fd, 'abc');
fs.writeSync(fd, bytes, 0, 1, 1n);
fs.writevSync(fd, [bytes], 1.5);
fs.writeSync(fd, 'é', null, 'no such encoding');
fs.closeSync(fd);
print('positions', fs.readFileSync('file', 'utf8'));

for (const mode of [8, 'r', null]) {
  print('access', await attempt(() => fs.accessSync('file', mode)));
  print('copyFile', await attempt(() => fs.copyFileSync('file', 'copy', mode)));
}

// A hard link shows whether a copy overwrites the file or replaces it.
fs.mkdirSync('from');
fs.mkdirSync('to');
fs.linkSync('file', 'to/file');
for (const [text, copy] of Object.entries({ sync: fs.cpSync, async: fs.promises.cp })) {
  fs.writeFileSync('from/file', text);
  await copy('from', 'to', { recursive: true });
  print('cp', fs.readFileSync('to/file', 'utf8'), fs.readFileSync('file', 'utf8'));
}

const deflate = zlib.createDeflate();
const written = new Promise((resolve) => deflate.write('text', resolve));
print('reset during a write', await attempt(() => deflate.reset()));
await written;
print('reset after it', await attempt(() => deflate.reset()));
process.chdir('..');
