// Makes VitePress render the pages as GitHub does.
import { posix } from 'node:path';

import { slug } from 'github-slugger';

import { readChapters } from '../../tools/docs/claims.mjs';
import { isExternal, resolveLink } from '../links.mjs';
import { findStagedPath } from '../stage.mjs';

/** A table with a longer cell than this holds sentences, which narrow columns make unreadable. */
const MAX_SHORT_CELL = 60;
const MAX_UNBROKEN_WORD = 28;

/** Runs `change` on each token of this type before it is rendered. */
function beforeRender(md, type, change) {
  const render = md.renderer.rules[type];
  md.renderer.rules[type] = (tokens, index, options, env, self) => {
    change(tokens[index], env);
    return render(tokens, index, options, env, self);
  };
}

function renderInlineCode(md) {
  md.renderer.rules.code_inline = (tokens, index) => {
    // A line must not break inside a name or a flag, such as `--json`.
    const html = tokens[index].content.replaceAll(/\S+/g, (word) => {
      const text = md.utils.escapeHtml(word);
      return word.length <= MAX_UNBROKEN_WORD ? `<span class="word">${text}</span>` : text;
    });
    // Without `v-pre`, Vue would evaluate `{{name}}`.
    return `<code v-pre>${html}</code>`;
  };
}

function rewriteLinks(md) {
  const rewrite = (attribute) => (token, env) => {
    const url = token.attrGet(attribute);
    if (isExternal(url) || url.startsWith('#')) return;
    const { path, anchor } = resolveLink(env.relativePath, url);
    const staged = posix.join('/', findStagedPath(path));
    token.attrSet(attribute, encodeURI(anchor === '' ? staged : `${staged}#${anchor}`));
  };
  beforeRender(md, 'link_open', rewrite('href'));
  beforeRender(md, 'image', rewrite('src'));
}

/**
 * Keeps each number with its unit. In a table of sentences, whose rows a phone shows as cards, it
 * also gives each cell the name of its column.
 */
function labelCells(md) {
  md.core.ruler.push('label_cells', ({ tokens }) => {
    tokens.forEach((table, start) => {
      if (table.type !== 'table_open') return;
      const end = tokens.findIndex(({ type }, index) => index > start && type === 'table_close');
      const cells = tokens.slice(start, end).flatMap((token, index) => {
        if (token.type !== 'th_open' && token.type !== 'td_open') return [];
        const { children } = tokens[start + index + 1];
        return { token, text: children.map(({ content }) => content).join('') };
      });
      for (const { token, text } of cells)
        if (/^[\d,.]+ \S{1,3}$/.test(text)) token.attrSet('class', 'word');
      // A Chinese character is as wide as two letters.
      const getWidth = (text) => text.replaceAll(/\p{Script=Han}/gu, '..').length;
      if (cells.every(({ text }) => getWidth(text) <= MAX_SHORT_CELL)) return;
      const head = cells.filter(({ token }) => token.type === 'th_open');
      table.attrSet('class', 'sentences');
      if (head.length === 2) return;
      cells.forEach(({ token }, index) =>
        token.attrSet('data-label', head[index % head.length].text),
      );
    });
  });
  md.renderer.rules.table_open = (tokens, index, options, env, self) =>
    `<table tabindex="0"${self.renderAttrs(tokens[index])}>\n`;
}

/** Adds to each claim of the scenario index its reason, and a link to its lesson in the playground. */
function linkLessons(md) {
  const claims = readChapters().flatMap(({ sections }) => sections.flatMap(({ claims }) => claims));
  md.core.ruler.push('link_lessons', ({ env, tokens, Token }) => {
    const page = /\/scenario-index(\.zh)?\.md$/.exec(env.relativePath);
    if (page === null) return;
    const language = page[1] === undefined ? 'en' : 'zh';
    const toHtml = (content) => Object.assign(new Token('html_inline', '', 0), { content });
    for (const { type, content, children } of tokens) {
      const claim =
        type === 'inline' && claims.find(({ text }) => content.startsWith(text[language]));
      if (!claim) continue;
      const hash = `run=${claim.scenarios.join('&run=')}&claim=${claim.id}&lang=${language}`;
      const href = md.utils.escapeHtml(`../../playground/#${hash}`);
      children.unshift(toHtml(`<a class="lesson" href="${href}" target="_self">`));
      const reason = md.utils.escapeHtml(claim.reason[language]);
      children.push(toHtml(`</a> <span class="reason" v-pre>${reason}</span>`));
    }
  });
}

export const markdown = {
  theme: { light: 'github-light-default', dark: 'github-dark-default' },
  anchor: { slugify: (heading) => slug(heading) },
  // It would remove text in braces.
  attrs: { disable: true },
  config(md) {
    md.use(renderInlineCode).use(rewriteLinks).use(labelCells).use(linkLessons);
  },
};
