// Builds the report's pages from src/report/page: one HTML file each, everything in it, with places for the data and the title.
// The live page's script, which has the simulator in it, is packed; a small one unpacks it.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';

import { collectNotices } from './licences.mjs';

const PAGE = 'report.html';
/** The pages that are written, the script that each begins with, and the one that unpacks it. */
const ENTRIES = [
  ['report.html', './main.ts', null],
  ['live.html', './live-main.ts', './live-boot.ts'],
];
const SCRIPT = /<script type="module"[^>]*>([\s\S]*?)<\/script>/;

/** Writes dist/page/report.html and dist/page/live.html. Returns the ids of the bundled modules. */
export async function buildPages(root) {
  // Only a checkout has them: an installed package ships the pages.
  const { build } = await import('vite');
  const { viteSingleFile } = await import('vite-plugin-singlefile');
  const target = join(root, 'dist', 'page');
  const work = join(root, 'dist', 'page-build');
  mkdirSync(target, { recursive: true });
  const pageFrom = async (entry) => {
    const moduleIds = [];
    await build({
      configFile: false,
      root: join(root, 'src', 'report', 'page'),
      logLevel: 'warn',
      // A classic script has no `import.meta`. See src/util/package-paths.ts.
      define: { 'import.meta.url': 'undefined' },
      plugins: [
        startingWith(entry),
        recordModules(moduleIds),
        viteSingleFile({ removeViteModuleLoader: true }),
      ],
      build: {
        outDir: work,
        emptyOutDir: true,
        target: 'es2022',
        modulePreload: false,
        rolldownOptions: { input: join(root, 'src', 'report', 'page', PAGE) },
      },
    });
    return { ...withoutScript(readFileSync(join(work, PAGE), 'utf8')), moduleIds };
  };
  const allModuleIds = [];
  for (const [name, entry, boot] of ENTRIES) {
    const { html, code, moduleIds } = await pageFrom(entry);
    const loader = boot === null ? null : await pageFrom(boot);
    const scripts = loader === null ? inline(code) : packed(code) + inline(loader.code);
    moduleIds.push(...(loader?.moduleIds ?? []));
    allModuleIds.push(...moduleIds);
    writeFileSync(
      join(target, name),
      html.replace('</body>', () => `${scripts}\n${formatNoticeComment(moduleIds)}\n  </body>`),
    );
  }
  rmSync(work, { recursive: true, force: true });
  return allModuleIds;
}

function recordModules(moduleIds) {
  return {
    name: 'record-modules',
    renderChunk(_, chunk) {
      moduleIds.push(...chunk.moduleIds);
    },
  };
}

/** Every generated report is a copy of the libraries in its page, so it carries their notices. */
function formatNoticeComment(moduleIds) {
  const notices = collectNotices(moduleIds).replaceAll('-->', '-- >');
  return `<!--\nThis page includes the following libraries.\n\n${notices}\n-->`;
}

/** The same page with another script. */
function startingWith(entry) {
  const handler = (html) => html.replace('./main.ts', entry);
  return { name: 'starting-with', transformIndexHtml: { order: 'pre', handler } };
}

/** A built page and its script, apart. */
function withoutScript(html) {
  const script = SCRIPT.exec(html);
  if (script === null) throw new Error('the built page has no script: did its entry change?');
  return { html: html.replace(script[0], ''), code: wrapped(script[1]) };
}

/**
 * As a classic script after the data it reads: a module script from `file:` works in today's browsers, but need not.
 * Wrapped, so that its names stay its own.
 */
function wrapped(code) {
  return `(async () => {${code}})();`;
}

function inline(code) {
  return `<script>${code.replaceAll('</script', '<\\/script')}</script>`;
}

function packed(code) {
  const base64 = deflateRawSync(code, { level: 9 }).toString('base64');
  return `<script id="code" type="text/plain">${base64}</script>\n    `;
}
