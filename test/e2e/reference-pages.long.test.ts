import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

it.each(['config.mjs', 'reference.mjs'])(
  'the generated reference pages are current: %s',
  (name) => {
    const script = fileURLToPath(new URL(`../../tools/docs/${name}`, import.meta.url));
    expect(() =>
      execFileSync(process.execPath, [script, '--check'], { stdio: 'pipe' }),
    ).not.toThrow();
  },
);
