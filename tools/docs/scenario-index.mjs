// Writes the English and the Chinese scenario index from claims/. `--check` only compares them.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';

import { parse } from 'yaml';

import { code, renderTable } from './markdown.mjs';

const ROOT = new URL('../../', import.meta.url);
const MARKER = '<!-- `npm run docs` generates the rest of this page from claims/. -->';
const PAGES = {
  en: ['scenario-index.md', ['Claim', 'Command', 'Why']],
  zh: ['scenario-index.zh.md', ['论断', '命令', '原因']],
};
const CORRECTIONS = {
  en: (belief) => ` This corrects the belief that ${belief}.`,
  zh: (belief) => `这纠正了一个误解：${belief}。`,
};

const read = (path) => readFileSync(new URL(path, ROOT), 'utf8').replaceAll('\r\n', '\n');
const chapters = readdirSync(new URL('claims', ROOT))
  .sort()
  .map((file) => parse(read(`claims/${file}`)));

function renderChapters(language, head) {
  const renderRow = ({ text, refutes, scenarios, reason }) => [
    text[language] + (refutes === undefined ? '' : CORRECTIONS[language](refutes[language])),
    code(`splitbrain run ${scenarios.join(' ')}`),
    reason[language],
  ];
  return chapters.flatMap((chapter) => [
    `## ${chapter.title[language]}`,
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
