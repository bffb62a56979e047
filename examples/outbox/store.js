// Saves state atomically: it writes a new file, calls fsync, and renames it over the old one.
import { closeSync, existsSync, fsyncSync, openSync, readFileSync } from 'node:fs';
import { renameSync, writeSync } from 'node:fs';

export const load = (file, first) =>
  existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : first;

export function save(file, data) {
  const written = openSync(`${file}.new`, 'w');
  writeSync(written, JSON.stringify(data));
  fsyncSync(written);
  closeSync(written);
  renameSync(`${file}.new`, file);
  const folder = openSync('.', 'r');
  fsyncSync(folder);
  closeSync(folder);
}
