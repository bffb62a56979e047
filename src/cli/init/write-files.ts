import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, relative } from 'node:path';

import { CommandError } from '../io/exit-codes.ts';
import { describeFileError } from '../io/file-error.ts';
import { print } from '../io/output.ts';

/** Keeps a file that exists. */
export function createFile(path: string, text: string, note = ''): void {
  if (existsSync(path)) {
    print(`kept    ${relative('.', path)} (already exists)`);
    return;
  }
  explainErrors(path, () => {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { flag: 'wx' });
  });
  print(`wrote   ${relative('.', path)}${note}`);
}

/** A full disk leaves the old text. */
export function updateFile(path: string, text: string, note: string): void {
  if (readFileSync(path, 'utf8') === text) {
    print(`kept    ${relative('.', path)} (it is up to date)`);
    return;
  }
  const target = realpathSync(path);
  const temporary = `${target}.${process.pid}.tmp`;
  explainErrors(path, () => {
    try {
      writeFileSync(temporary, text, { mode: statSync(target).mode });
      renameSync(temporary, target);
    } finally {
      rmSync(temporary, { force: true });
    }
  });
  print(`updated ${relative('.', path)}${note}`);
}

function explainErrors(path: string, write: () => void): void {
  try {
    write();
  } catch (error) {
    throw new CommandError(
      `cannot write ${relative('.', path)}: ${describeFileError(path, error)}. Choose another folder, or free some space.`,
    );
  }
}
