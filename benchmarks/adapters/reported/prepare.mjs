import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { MISTAKES } from './mistakes.mjs';

const HERE = fileURLToPath(new URL('.', import.meta.url));
const REPOSITORY = resolve(HERE, '../../..');

function applyEdit(folder, { file, copyOf, before, after }) {
  const path = join(folder, file);
  if (copyOf !== undefined) {
    fs.copyFileSync(join(HERE, copyOf), path);
    return;
  }
  const parts = fs.readFileSync(path, 'utf8').split(before);
  if (parts.length !== 2)
    throw new Error(`Expected 1 match in ${file}, found ${parts.length - 1}: ${before}`);
  fs.writeFileSync(path, parts.join(after));
}

export function createFolder(name, options) {
  if (!Object.hasOwn(MISTAKES, name)) throw new Error(`Unknown mistake: ${name}`);
  return createProject(MISTAKES[name], options);
}

/**
 * Creates a temporary project with the mistake, or only with its feature if `isCorrect`, and
 * returns its path. The caller removes it. The project imports splitbrain from `checkout`, but the
 * templates always come from this repository, so that every version tests the same code.
 */
export function createProject(mistake, { isCorrect = false, checkout = REPOSITORY } = {}) {
  const { template, feature = [], edits } = mistake;
  const folder = fs.mkdtempSync(join(tmpdir(), 'mistake-'));
  try {
    fs.mkdirSync(join(folder, 'node_modules'));
    fs.symlinkSync(resolve(checkout), join(folder, 'node_modules/splitbrain'));
    if (template === 'log')
      for (const file of ['raft.mjs', 'store.mjs'])
        fs.copyFileSync(join(REPOSITORY, 'examples/own-raft', file), join(folder, file));
    fs.cpSync(join(REPOSITORY, 'templates/adapters', template), folder, { recursive: true });
    for (const edit of isCorrect ? feature : [...feature, ...edits]) applyEdit(folder, edit);
    return folder;
  } catch (error) {
    fs.rmSync(folder, { recursive: true });
    throw error;
  }
}
