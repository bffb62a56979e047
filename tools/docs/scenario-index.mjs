// Writes the English and the Chinese scenario index from claims/. `--check` only compares them.
import { readFileSync, writeFileSync } from 'node:fs';

import { readChapters } from './claims.mjs';
import { code, renderTable } from './markdown.mjs';

const ROOT = new URL('../../', import.meta.url);
const MARKER = '<!-- `npm run docs` generates the rest of this page from claims/. -->';
const PAGES = {
  en: ['scenario-index.md', ['Claim', 'Scenarios']],
  zh: ['scenario-index.zh.md', ['论断', '场景']],
};
const REASONS = {
  en: (link) => `The reasons are in ${link}.`,
  zh: (link) => `各条论断的原因见 ${link}。`,
};
const CORRECTIONS = {
  en: (belief) => ` This corrects the belief that ${belief}.`,
  zh: (belief) => `这纠正了一个误解：${belief}。`,
};

const read = (path) => readFileSync(new URL(path, ROOT), 'utf8').replaceAll('\r\n', '\n');
const chapters = readChapters();

function renderChapters(language, head) {
  const renderRow = ({ text, refutes, scenarios }) => [
    text[language] + (refutes === undefined ? '' : CORRECTIONS[language](refutes[language])),
    code(scenarios.join(' ')),
  ];
  return chapters.flatMap((chapter) => [
    `## ${chapter.title[language]}`,
    REASONS[language](`[claims/${chapter.file}](../../claims/${chapter.file})`),
    ...chapter.sections.flatMap(({ title, claims }) => [
      ...(title === undefined ? [] : [`### ${title[language]}`]),
      renderTable(head, claims.map(renderRow)),
    ]),
  ]);
}

for (const [language, [name, head]] of Object.entries(PAGES)) {
  const path = `docs/reference/${name}`;
  const stored = read(path);
  const text = `${[stored.split(MARKER)[0] + MARKER, ...renderChapters(language, head)].join('\n\n')}\n`;
  if (!process.argv.includes('--check')) writeFileSync(new URL(path, ROOT), text);
  else if (text !== stored) {
    console.error(`${path} differs from claims/. Run: npm run docs`);
    process.exitCode = 1;
  }
}
