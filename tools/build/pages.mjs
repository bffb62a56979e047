// Builds the HTML report from src/page: self-contained files with placeholders for the data
// and the title. A script that contains the simulator is compressed.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';

import { SKIP_LAYER_INDEXES } from './bundle.mjs';
import { collectNotices } from './licences.mjs';

const PAGE = 'report.html';
/** Each entry is the output file, its entry script, and the loader that decompresses it. */
const ENTRIES = [
  ['report.html', './main.ts', null],
  ['playground.html', './playground-main.ts', './live-boot.ts'],
];
const SCRIPT = /<script type="module"[^>]*>([\s\S]*?)<\/script>/;
const BUNDLER_OPTIONS = { ...SKIP_LAYER_INDEXES, checks: { bundlerTimings: false } };
/** A page has no files: see src/util/package-paths.ts. Vite's `define` does not apply to a worker. */
const WITHOUT_MODULE_URL = {
  name: 'without-module-url',
  enforce: 'pre',
  transform: {
    filter: { code: 'import.meta.url' },
    handler: (code) => code.replaceAll('import.meta.url', 'undefined'),
  },
};

/** Writes the pages to dist/page. Returns the ids of the bundled modules. */
export async function buildPages(root) {
  // An installed package lacks these build tools, but ships the built pages.
  const { build } = await import('vite');
  const { viteSingleFile } = await import('vite-plugin-singlefile');
  const target = join(root, 'dist', 'page');
  const work = join(root, 'dist', 'page-build');
  mkdirSync(target, { recursive: true });
  const pageFrom = async (entry) => {
    const moduleIds = [];
    await build({
      configFile: false,
      root: join(root, 'src', 'page'),
      logLevel: 'warn',
      plugins: [
        WITHOUT_MODULE_URL,
        startingWith(entry),
        recordModules(moduleIds),
        viteSingleFile({ removeViteModuleLoader: true }),
      ],
      worker: {
        plugins: () => [WITHOUT_MODULE_URL, recordModules(moduleIds)],
        rolldownOptions: BUNDLER_OPTIONS,
      },
      build: {
        outDir: work,
        emptyOutDir: true,
        target: 'es2022',
        modulePreload: false,
        rolldownOptions: {
          ...BUNDLER_OPTIONS,
          input: join(root, 'src', 'page', PAGE),
        },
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

/** Returns a Vite plugin that replaces the page's entry script. */
function startingWith(entry) {
  const handler = (html) => html.replace('./main.ts', entry);
  return { name: 'starting-with', transformIndexHtml: { order: 'pre', handler } };
}

/** Splits a built page into its HTML and its script. */
function withoutScript(html) {
  const script = SCRIPT.exec(html);
  if (script === null) throw new Error('the built page has no script: did its entry change?');
  return { html: html.replace(script[0], ''), code: wrapped(script[1]) };
}

/**
 * Wraps the code as a classic script with its own scope. Browsers are not required to load module
 * scripts from `file:` URLs.
 */
function wrapped(code) {
  return `(async () => {${code}})();`;
}

function inline(code) {
  return `<script>${code.replaceAll('</script', '<\\/script')}</script>`;
}

function packed(code) {
  const text = encodeBase85(deflateRawSync(code, { level: 9 }));
  return `<script id="code" type="text/plain">${text}</script>\n    `;
}

/**
 * The inverse of `decodeBase85` in src/page/live-boot.ts. The digits are the characters from
 * `(` to `}` without `<`, which could end the element. The result is 6% smaller than base64.
 */
function encodeBase85(bytes) {
  let text = '';
  for (let offset = 0; offset < bytes.length; offset += 4) {
    const group = Buffer.alloc(4);
    const length = bytes.copy(group, 0, offset, offset + 4);
    // Digits start with the least significant, so a short group needs only one more than its bytes.
    let value = group.readUInt32LE();
    for (let count = 0; count <= length; count += 1) {
      const code = 40 + (value % 85);
      text += String.fromCharCode(code < 60 ? code : code + 1);
      value = Math.floor(value / 85);
    }
  }
  return text;
}
