import { lstatSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';

import { print } from '../io/output.ts';
import { EDITED_FILE, NEW_FILE, writeOutput } from '../../util/index.ts';

/** Keeps a file that exists. */
export function createFile(path: string, text: string, note = ''): void {
  if (lstatSync(path, { throwIfNoEntry: false }) !== undefined) {
    print(`kept    ${relative('.', path)} (already exists)`);
    return;
  }
  writeOutput(path, NEW_FILE, text, { mask: false });
  print(`wrote   ${relative('.', path)}${note}`);
}

/** A full disk leaves the old text. */
export function updateFile(path: string, text: string, note: string): void {
  if (readFileSync(path, 'utf8') === text) {
    print(`kept    ${relative('.', path)} (it is up to date)`);
    return;
  }
  writeOutput(path, EDITED_FILE, text, { mask: false });
  print(`updated ${relative('.', path)}${note}`);
}
