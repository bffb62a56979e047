import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { defineConfig } from 'vitepress';

import { listPaths, parseContents } from '../../tools/docs/contents.mjs';
import { findStagedPath, STAGE } from '../stage.mjs';
import { markdown } from './markdown.mjs';

const ICON = `data:image/svg+xml,${encodeURIComponent(
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><path fill="#3b6fe0" d="M15 2a14 14 0 0 0-2 28l2-10-4-7z"/><path fill="#e8772e" d="M19 2a14 14 0 0 1-2 28l2-10-4-7z"/></svg>',
)}`;

const sections = parseContents(readFileSync(join(STAGE, findStagedPath('docs/README.md')), 'utf8'));
const toLink = (path) => `/${findStagedPath(path).replace(/(?:(?<=^|\/)index)?\.md$/, '')}`;

function toSidebarItem({ text, path, items }, depth) {
  const title = text.replaceAll(/`(.+?)`/g, '$1');
  if (path !== undefined) return { text: title, link: toLink(path) };
  return {
    text: title,
    items: items.map((item) => toSidebarItem(item, depth + 1)),
    // The group of the current page opens by itself.
    ...(depth > 0 && { collapsed: true }),
  };
}

function toNavItem({ text, items }) {
  const links = listPaths(items).map(toLink);
  return { text, link: links[0], activeMatch: `^(?:${links.join('|')})$` };
}

/** VitePress sends the source of this function to the browser, so it uses nothing outside it. */
function tokenize(text) {
  // Chinese has no spaces between its words.
  const chinese = /\p{Script=Han}/u;
  return text
    .split(/[^\p{L}\p{N}]+/u)
    .flatMap((word) =>
      chinese.test(word) && 'Segmenter' in Intl
        ? Array.from(
            new Intl.Segmenter('zh', { granularity: 'word' }).segment(word),
            (part) => part.segment,
          )
        : word,
    )
    .filter((word) => word !== '');
}

/**
 * Also runs in the browser. The glossary's tables are long, which lowers their score, and the
 * generated comparisons repeat a term in many short headings.
 */
function boostDocument(id) {
  if (id.includes('/glossary.')) return 10;
  return /-comparison\./.test(id) ? 0.1 : 1;
}

export default defineConfig({
  title: 'splitbrain',
  description: 'Deterministic simulation testing for distributed systems.',
  srcDir: STAGE,
  cacheDir: join(STAGE, '../vite'),
  head: [['link', { rel: 'icon', href: ICON }]],
  markdown,
  transformPageData({ relativePath, frontmatter }) {
    if (relativePath === 'index.md' || relativePath === 'README.zh.md')
      frontmatter.pageClass = 'readme';
  },
  // The search index is one large file, which loads only when the reader searches.
  vite: { build: { chunkSizeWarningLimit: 4000 } },
  themeConfig: {
    logo: { src: ICON, alt: '' },
    nav: [
      ...sections.map(toNavItem),
      // The playground is not a page of VitePress. A target makes the router leave it to the browser.
      { text: 'Playground', link: '/playground/', target: '_self' },
    ],
    sidebar: [
      { text: 'Overview', link: '/' },
      { text: 'All pages', link: '/docs/' },
      ...sections.map((section) => toSidebarItem(section, 0)),
    ],
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: {
          options: { tokenize },
          searchOptions: { combineWith: 'AND', fuzzy: 0.1, boostDocument },
        },
      },
    },
  },
});
