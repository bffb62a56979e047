import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export function readGuide(name: string): string {
  return readFileSync(join(import.meta.dirname, '../../docs/guides', name), 'utf8');
}

/** Returns the lines of output that a guide quotes in its `text` blocks, but that `printed` lacks. */
export function listUnprintedLines(guide: string, printed: string): string[] {
  return [...guide.matchAll(/```text\n([^]*?)```/g)]
    .flatMap(([, block]) => block!.split('\n'))
    .filter((line) => !line.startsWith('npx ') && !printed.includes(line));
}
