// Writes docs/reference/config.md: the keys of every protocol's `config:` section, from the tables that the product reads
// them by. `--check` changes nothing and fails when the page is not up to date.
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { importSource } from '../build/bundle.mjs';
import { writePage } from './pages.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const { meaningOf, PROTOCOLS } = await importSource(
  root,
  join(root, 'tools', 'docs', 'config-tables.ts'),
);

const row = (...cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
const chapter = ({ name, configTable }) => `## ${name}

${[
  row('key', 'default', 'values', 'meaning'),
  row('---', '---', '---', '---'),
  ...Object.entries(configTable).map(([key, entry]) =>
    row(`\`${key}\``, entry.preset, entry.type, meaningOf(entry)),
  ),
].join('\n')}
`;

const text = `# Configuration keys

What the \`config:\` section of a scenario may say, by protocol. Every key may be left out. Durations are written \`500us\`, \`150ms\`,
\`2s\` or \`1m\`. \`splitbrain list --protocols raft\` prints the same for one protocol, and editors complete the keys by
\`scenarios/scenario.schema.json\`. \`npm run build && npm run docs\` writes this page from the tables that the parser goes by.

${Object.values(PROTOCOLS).map(chapter).join('\n')}`;

writePage(root, 'docs/reference/config.md', text, 'npm run build && npm run docs');
