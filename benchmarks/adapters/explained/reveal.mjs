// Prints each mistake of a set with its file and line. Run it after you have read the outputs.
// Usage: node benchmarks/adapters/explained/reveal.mjs SET
import fs from 'node:fs';
import { join } from 'node:path';

import { createProject } from '../reported/prepare.mjs';
import { listMistakes } from './mistakes.mjs';

function readLines(entry, file, isCorrect) {
  const folder = createProject(entry, { isCorrect });
  const lines = fs.readFileSync(join(folder, file), 'utf8').split('\n');
  fs.rmSync(folder, { recursive: true });
  return lines;
}

for (const entry of listMistakes(process.argv[2])) {
  const { file } = entry.edits[0];
  const correct = readLines(entry, file, true);
  const line = readLines(entry, file, false).findIndex((text, at) => text !== correct[at]) + 1;
  console.log(`${entry.number}  ${entry.showsIn}  ${file}:${line}  ${entry.mistake}`);
}
