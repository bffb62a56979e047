// Finds what the site consists of by following the links of its pages, and checks each link.
import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';

import GithubSlugger from 'github-slugger';
import MarkdownIt from 'markdown-it';

import { pagesOf } from '../tools/docs/pages.mjs';

const markdown = new MarkdownIt({ html: true });

export const isExternal = (url) => /^(?:[a-z][\w+.-]*:|\/\/)/i.test(url);

/** Splits a link on `page` into a path from the repository's root and an anchor, which may be ''. */
export function resolveLink(page, url) {
  const [target, anchor = ''] = url.split('#').map(decodeURIComponent);
  if (target === '') return { path: page, anchor };
  const folder = target.startsWith('/') ? '.' : posix.dirname(page);
  return { path: posix.join(folder, target).replace(/\/$/, ''), anchor };
}

/** Returns the ids that GitHub gives to the headings of a page, and the page's own links. */
function parsePage(text) {
  const slugger = new GithubSlugger();
  const anchors = new Set();
  const links = [];
  let line = 1;
  markdown.parse(text, {}).forEach((token, index, tokens) => {
    // A table cell has no position, but its row does.
    if (token.map !== null) line = token.map[0] + 1;
    if (token.type !== 'inline') return;
    if (tokens[index - 1].type === 'heading_open') {
      const words = token.children.filter(({ type }) => type === 'text' || type === 'code_inline');
      anchors.add(slugger.slug(words.map(({ content }) => content).join('')));
    }
    for (const child of token.children) {
      if (child.type === 'softbreak') line += 1;
      const url = child.attrGet('href') ?? child.attrGet('src');
      if (url !== null && !isExternal(url)) links.push({ url, line });
    }
  });
  return { anchors, links };
}

/**
 * Starts at the READMEs and docs/. Returns the `targets`, which are the paths of all pages and of
 * the files and folders that they link to, and one message in `problems` for each dead link.
 */
export function followLinks(root) {
  const parsed = new Map();
  const readPage = (page) => {
    if (!parsed.has(page)) parsed.set(page, parsePage(readFileSync(join(root, page), 'utf8')));
    return parsed.get(page);
  };
  const stat = (path) => statSync(join(root, path), { throwIfNoEntry: false });

  const targets = new Set(pagesOf(root));
  const problems = [];
  for (const page of targets) {
    if (!page.endsWith('.md')) continue;
    for (const { url, line } of readPage(page).links) {
      const report = (problem) => problems.push(`${page}:${line}: dead link ${url}: ${problem}`);
      const { path, anchor } = resolveLink(page, url);
      if (path.startsWith('..') || stat(path) === undefined) {
        report(`the repository has no ${path}`);
        continue;
      }
      const readme = posix.join(path, 'README.md');
      const target = stat(path).isDirectory() && stat(readme) !== undefined ? readme : path;
      targets.add(target);
      if (anchor !== '' && !(target.endsWith('.md') && readPage(target).anchors.has(anchor)))
        report(`${target} has no such heading`);
    }
  }
  return { targets: [...targets], problems };
}
