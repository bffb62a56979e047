// Regenerates the tables in docs/protocols/lock-comparison.md and the lock diagrams in
// docs/protocols/locks.md. With `--check`, it changes nothing and fails if a page is outdated.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { importSource } from '../build/bundle.mjs';
import { fillBlocks } from './blocks.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const { compileScenario, drawLockTimeline, lockTables, PROTOCOLS, runScenario } =
  await importSource(root, join(root, 'tools', 'docs', 'lock-tables.ts'));

function picture(name) {
  const file = join(root, 'scenarios', `${name}.yaml`);
  const scenario = compileScenario(readFileSync(file, 'utf8'), file, PROTOCOLS);
  const result = runScenario(scenario, { seed: scenario.defaultSeed, trace: 'full' });
  const picture = drawLockTimeline(result, { color: false, ascii: false });
  // The last paragraph is the legend, which the page explains once.
  const lines = picture.slice(0, picture.lastIndexOf('', -2));
  return `\`\`\`\n${lines.join('\n').trimEnd()}\n\`\`\``;
}

const tables = lockTables();
const command = 'npm run docs locks';
fillBlocks(root, 'docs/protocols/lock-comparison.md', command, (_kind, name) => tables[name]);
fillBlocks(root, 'docs/protocols/locks.md', command, (_kind, name) => picture(name));
