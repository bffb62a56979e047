// `npm run site` and `npm run site:build`: builds the documentation site, and optionally serves it.
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

import { installPackages } from '../tools/build/npm.mjs';

const SITE = import.meta.dirname;
const USAGE = `Options, after \`--\`:
  --base PATH    the URL path of the site, such as /splitbrain/ (default: /)
  --out DIR      the folder to replace with the site (default: site/dist)
  --port N       the port to serve on (default: 7481, or any free port if it is taken)
  --source DIR   the folder that has README.md and docs/ (default: this repository)`;

function fail(message) {
  console.error(message);
  process.exit(1);
}

function parseOptions() {
  try {
    const { values } = parseArgs({
      options: {
        serve: { type: 'boolean' },
        base: { type: 'string', default: '/' },
        out: { type: 'string', default: join(SITE, 'dist') },
        port: { type: 'string' },
        source: { type: 'string', default: join(SITE, '..') },
      },
    });
    if (values.port !== undefined && !(/^\d+$/.test(values.port) && values.port <= 65_535))
      throw new Error(`--port ${values.port}: expected a port from 0 to 65535`);
    if (!/^[\w./~-]*$/.test(values.base)) throw new Error(`--base ${values.base}: expected a path`);
    return {
      ...values,
      base: `/${values.base}/`.replaceAll(/\/+/g, '/'),
      out: resolve(values.out),
      source: resolve(values.source),
    };
  } catch (error) {
    fail(`${error.message}\n\n${USAGE}`);
  }
}

/** Installs the site's packages if they are missing, or were installed from another lock file. */
function updatePackages() {
  const listPackages = (file) => {
    if (!existsSync(join(SITE, file))) return [];
    const { packages } = JSON.parse(readFileSync(join(SITE, file), 'utf8'));
    return Object.entries(packages)
      .filter(([path, { optional }]) => path !== '' && !optional)
      .map(([path, { version }]) => `${path}@${version}`);
  };
  const installed = listPackages('node_modules/.package-lock.json');
  if (listPackages('package-lock.json').some((name) => !installed.includes(name)))
    installPackages(SITE);
}

const options = parseOptions();
updatePackages();
const { buildSite, SiteError } = await import('./build.mjs');
const { serveSite } = await import('./serve.mjs');
try {
  await buildSite(options);
  if (options.serve) console.log(`Site  ${await serveSite(options)}  (press Ctrl-C to stop)`);
  else console.log(`Site  ${options.out}`);
} catch (error) {
  if (!(error instanceof SiteError) && error.syscall !== 'listen') throw error;
  fail(error.message);
}
