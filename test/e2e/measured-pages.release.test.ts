import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

it.each(['locks', 'consensus', 'readme'])(
  'the measured tables in the docs are current: %s',
  (page) => {
    const script = fileURLToPath(new URL(`../../tools/docs/${page}.mjs`, import.meta.url));
    expect(() =>
      execFileSync(process.execPath, [script, '--check'], { stdio: 'pipe' }),
    ).not.toThrow();
  },
);
