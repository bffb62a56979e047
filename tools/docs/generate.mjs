// `npm run docs [target] [arguments]`: regenerates the parts of the docs that programs write.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/** The command lines of each target. All but `reference` run simulations, and can take minutes. */
const TARGETS = {
  reference: [
    'tools/docs/readme.mjs',
    'tools/docs/config.mjs',
    'tools/docs/reference.mjs',
    'tools/docs/scenario-index.mjs',
    'tools/api/report.mjs',
  ],
  consensus: ['tools/docs/consensus.mjs'],
  gallery: ['tools/docs/gallery.mjs'],
  locks: ['tools/docs/locks.mjs'],
  replication: ['tools/docs/replication.mjs'],
};

const args = process.argv.slice(2);
const target = /^[^-]/.test(args[0] ?? '') ? args.shift() : 'reference';
if (!Object.hasOwn(TARGETS, target)) {
  console.error(`Unknown target "${target}". Use one of: ${Object.keys(TARGETS).join(', ')}.`);
  process.exit(2);
}

const options = { cwd: fileURLToPath(new URL('../../', import.meta.url)), stdio: 'inherit' };
for (const line of TARGETS[target]) {
  const { status } = spawnSync(process.execPath, [...line.split(' '), ...args], options);
  if (status !== 0) process.exit(status ?? 1);
}
