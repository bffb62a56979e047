// Writes the folder that VitePress builds. Pages are copied unchanged. A source file or a folder
// that a page links to gets a page of its own, so that the link works without a repository host.
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

// Vite bundles this file into the configuration, and keeps only `import.meta.url` correct.
export const STAGE = fileURLToPath(new URL('.cache/pages', import.meta.url));

const IMAGE = /\.(?:gif|jpe?g|png|svg|webp)$/;
const LANGUAGES = /\.(css|go|html|json|sh|ya?ml|[cm]?[jt]s)$/;
/** A page of source code would crowd the manual out of the search results. */
const SOURCE_FRONT_MATTER = '---\nsearch: false\naside: false\nprev: false\nnext: false\n---';

const toPagePath = (path) => path.replace(/(?<=^|\/)README\.md$/, 'index.md');

/** Returns the path in the stage of what shows this path of the repository. */
export function findStagedPath(path) {
  if (path.endsWith('.md')) return toPagePath(path);
  const index = posix.join(path, 'index.md');
  return [index, `${path}.md`].find((page) => existsSync(join(STAGE, page))) ?? `/${path}`;
}

function write(path, content) {
  mkdirSync(dirname(join(STAGE, path)), { recursive: true });
  writeFileSync(join(STAGE, path), content);
}

function renderFile(path, text) {
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map((run) => run.length)) + 1);
  const language = LANGUAGES.exec(path)?.[1].replace(/^[cm](?=[jt]s)/, '') ?? 'text';
  return `${SOURCE_FRONT_MATTER}\n\n# \`${path}\`\n\n${fence}${language}\n${text.trimEnd()}\n${fence}\n`;
}

function listTextFiles(root, folder) {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (/^(?:\.|node_modules$|dist$)/.test(entry.name)) return [];
    if (entry.isDirectory()) return listTextFiles(root, path);
    return entry.isFile() && !readFileSync(join(root, path)).includes(0) ? [path] : [];
  });
}

/** A folder can have hundreds of files, so its page links to plain copies, which need no build. */
function stageFolder(root, folder) {
  const items = listTextFiles(root, folder).map((path) => {
    write(`public/${path}.txt`, readFileSync(join(root, path)));
    const name = posix.relative(folder, path);
    return `- <a href="./${encodeURI(name)}.txt" target="_self"><code>${name}</code></a>`;
  });
  write(
    `${folder}/index.md`,
    `${SOURCE_FRONT_MATTER}\n\n# \`${folder}/\`\n\n${items.join('\n')}\n`,
  );
}

export function stageSources(root, targets) {
  for (const path of targets) {
    if (statSync(join(root, path)).isDirectory()) {
      stageFolder(root, path);
      continue;
    }
    const content = readFileSync(join(root, path));
    if (path.endsWith('.md')) write(toPagePath(path), content);
    else if (IMAGE.test(path) || content.includes(0)) write(`public/${path}`, content);
    else write(`${path}.md`, renderFile(path, content.toString()));
  }
}
