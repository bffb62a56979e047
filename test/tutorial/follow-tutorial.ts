// Follows docs/tutorial as a reader would. The pages are the only copy of the code and its output:
// - A `ts` block is a whole file, and a `diff` block changes one. Their first line names the file.
// - An `sh` block has one command on each line, which must succeed unless its comment says otherwise.
// - A `text` block quotes the output of the last command. A line `...` stands for omitted lines.
import { spawnSync } from 'node:child_process';
import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';

import { requireBuild } from '../e2e/cli.ts';

const ROOT = join(import.meta.dirname, '../..');
const PAGES = join(ROOT, 'docs/tutorial');
const INSTALL_VITEST = 'npm install --save-dev vitest@5';

export const CHAPTERS = [
  'README.md',
  ...readdirSync(PAGES)
    .filter((page) => /^\d/.test(page))
    .sort(),
];

function listBlocks(page: string): { language: string; block: string }[] {
  return [...readFileSync(join(PAGES, page), 'utf8').matchAll(/^```(\w*)\n([^]*?)\n```$/gm)].map(
    ([, language, block]) => ({ language, block }),
  );
}

const getFileName = (block: string): string => /^ ?\/\/ (\S+\.ts)\n/.exec(block)![1];

const getExitCode = (line: string): number => Number(/# exits with (\d+)/.exec(line)?.[1] ?? 0);

export const CHECK_TYPES = `node "${ROOT}/node_modules/typescript-native/bin/tsc" --noEmit --strict --skipLibCheck --module nodenext --types node --typeRoots "${ROOT}/node_modules/@types" *.ts`;

/** Each hunk must match in exactly one place, or a reader could not apply it either. */
function applyDiff(before: string, diff: string): string {
  let code = before;
  for (const hunk of diff.split(/^ \/\/ (?:\.\.\.|\S+\.ts)\n/m).slice(1)) {
    const lines = hunk.trimEnd().split('\n');
    const without = (sign: string) =>
      lines.flatMap((line) => (line.startsWith(sign) ? [] : `${line.slice(1)}\n`)).join('');
    const parts = code.split(without('+'));
    expect(parts, hunk).toHaveLength(2);
    code = parts.join(without('-'));
  }
  return code;
}

function expectQuotation(output: string, quotation: string): void {
  let rest = `\n${output}`;
  for (const part of quotation.split(/^ *\.\.\.$/m).filter((one) => one.trim() !== '')) {
    const lines = `\n${part.replaceAll(/^\n+|\n+$/g, '')}\n`;
    expect(rest).toContain(lines);
    rest = rest.slice(rest.indexOf(lines) + lines.length - 1);
  }
}

/** A folder that contains only the packed file, until `follow` is called. */
export class TutorialProject {
  readonly folder = mkdtempSync(join(tmpdir(), 'splitbrain-tutorial-'));
  #output = '';

  constructor() {
    requireBuild();
    // `npm pack` spends seconds on compression. `test/release` runs that.
    const { version, files } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
    const archive = `tar -c -C "${ROOT}" --transform 's,^,package/,' package.json ${files.join(' ')}`;
    this.run(`${archive} | gzip -1 > splitbrain-${version}.tgz`);
  }

  follow(page: string): void {
    for (const { language, block } of listBlocks(page)) {
      const locate = () => join(this.folder, getFileName(block));
      if (language === 'ts') writeFileSync(locate(), `${block}\n`);
      else if (language === 'diff')
        writeFileSync(locate(), applyDiff(readFileSync(locate(), 'utf8'), block));
      else if (language === 'sh') for (const line of block.split('\n')) this.run(line);
      else if (language === 'text') expectQuotation(this.#output, block);
      else throw new Error(`${page} has a block of the unknown language "${language}"`);
    }
  }

  run(line: string): string {
    if (line === INSTALL_VITEST) return this.#linkVitest();
    // These variables would change the output, or make the inner Vitest a worker of the outer one.
    const inherited = Object.entries(process.env).filter(
      ([name]) => !/^(?:VITEST|npm_|FORCE_COLOR|GITHUB_|(?:CI|NODE_ENV|TEST)$)/.test(name),
    );
    // Each worker would compile the code again. The output is the same with any number.
    const script = line.replace(/^npx splitbrain fuzz/, '$& --workers 0');
    const { status, stdout, stderr } = spawnSync('bash', ['--norc', '-c', script], {
      cwd: this.folder,
      encoding: 'utf8',
      env: {
        ...Object.fromEntries(inherited),
        NO_COLOR: '1',
        npm_config_audit: 'false',
        npm_config_offline: 'true',
      },
    });
    this.#output = stdout + stderr;
    expect(status, `${line}\n${this.#output}`).toBe(getExitCode(line));
    return this.#output;
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** The repository's pinned Vitest stands in for the newest, so that the test needs no network. */
  #linkVitest(): string {
    const modules = join(this.folder, 'node_modules');
    symlinkSync(join(ROOT, 'node_modules/vitest'), join(modules, 'vitest'));
    symlinkSync('../vitest/vitest.mjs', join(modules, '.bin/vitest'));
    return '';
  }
}
