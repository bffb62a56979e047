import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { API, ModuleKind, ScriptTarget } from 'typescript-native/sync';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/**
 * Compiles the simulator and `hash-world.ts` into a temporary directory, so that plain Node.js can
 * run them in another thread or process. The caller must remove the returned directory.
 */
export function compileHashWorld(): string {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-sim-'));
  const sources = ['src/sim', 'src/util', 'src/sim/host']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true }).map((file) =>
        join(folder, String(file)),
      ),
    )
    .filter((file) => file.endsWith('.ts') && !file.endsWith('.d.ts'));
  using api = new API();
  for (const source of [...sources, 'test/sim/support/hash-world.ts']) {
    const { outputText } = api.transpileModule(readFileSync(join(root, source), 'utf8'), {
      compilerOptions: {
        target: ScriptTarget.ES2022,
        module: ModuleKind.ESNext,
        verbatimModuleSyntax: true,
        rewriteRelativeImportExtensions: true,
      },
    });
    const target = join(folder, source.replace(/\.ts$/, '.js'));
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, outputText);
  }
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  return folder;
}
