import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { followLinks } from './links.mjs';
import { STAGE, stageSources } from './stage.mjs';

const SITE = import.meta.dirname;

/** A problem that the user can fix, and that needs no stack trace. */
export class SiteError extends Error {}

/** Checks the links of the pages in `source`, and replaces `out` with the site. */
export async function buildSite({ source, out, base }) {
  // VitePress empties the folder first.
  if (existsSync(out) && readdirSync(out).length > 0 && !isEarlierSite(out))
    throw new SiteError(`${out} has other files: choose an empty folder with --out`);
  const { targets, problems } = followLinks(source);
  if (problems.length > 0) throw new SiteError(problems.join('\n'));

  rmSync(STAGE, { recursive: true, force: true });
  stageSources(source, targets);
  const cli = join(SITE, '../bin/splitbrain.js');
  // In a project's folder, the playground would also list that project's scenarios.
  execFileSync(process.execPath, [cli, 'ui', '--export', 'public/playground'], { cwd: STAGE });
  // The playground shows this as its link back to the site.
  const playground = join(STAGE, 'public/playground/index.html');
  const html = readFileSync(playground, 'utf8');
  writeFileSync(playground, html.replace('</head>', '<link rel="help" href="../" /></head>'));
  const { build } = await import('vitepress');
  await build(SITE, { base, outDir: out });
}

const isEarlierSite = (folder) =>
  folder === join(SITE, 'dist') || existsSync(join(folder, 'hashmap.json'));
