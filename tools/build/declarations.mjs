// Writes the type declarations of the public entry points.
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

import { API_ENTRIES } from './entries.mjs';

/** Runs first, while `dist` is empty. Returns the compiler's exit code. */
export function buildDeclarations(root) {
  const dist = join(root, 'dist');
  const status = compile(root);
  pruneDeclarations(dist);
  copyForCommonJs(dist);
  return status;
}

function compile(root) {
  const compiler = createRequire(import.meta.url).resolve('typescript/package.json');
  const { status } = spawnSync(
    process.execPath,
    [join(dirname(compiler), 'bin/tsc'), '-p', 'tsconfig.build.json'],
    { cwd: root, stdio: 'inherit' },
  );
  return status ?? 1;
}

/** Removes every file that no entry point imports. */
function pruneDeclarations(dist) {
  const reached = new Set();
  const visit = (file) => {
    if (reached.has(file)) return;
    reached.add(file);
    for (const [, path] of readFileSync(file, 'utf8').matchAll(/['"](\.\.?\/[^'"]+)\.[jt]s['"]/g))
      if (existsSync(join(dirname(file), `${path}.d.ts`)))
        visit(join(dirname(file), `${path}.d.ts`));
  };
  for (const name of API_ENTRIES) {
    writeFileSync(join(dist, `${name}.d.ts`), `export * from './api/${name}.ts';\n`);
    visit(join(dist, `${name}.d.ts`));
  }
  for (const name of readdirSync(dist, { recursive: true }).map(String).sort().reverse()) {
    const path = join(dist, name);
    if (statSync(path).isDirectory() ? readdirSync(path).length === 0 : !reached.has(path))
      rmSync(path, { recursive: true });
  }
}

/** TypeScript reads these copies as CommonJS, because of the package.json in their folder. */
function copyForCommonJs(dist) {
  for (const file of readdirSync(dist, { recursive: true }).map(String))
    if (file.endsWith('.d.ts')) cpSync(join(dist, file), join(dist, 'commonjs', file));
}
