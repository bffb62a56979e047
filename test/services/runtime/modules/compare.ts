import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { runInThisContext } from 'node:vm';

import { ModuleGraph } from '../../../../src/services/runtime/modules/module-graph.ts';

/**
 * The files of a test case, which report what they do with the global `log(…)`. The first file is
 * the entry.
 */
export type ModuleCase = Readonly<Record<string, string | Uint8Array>>;

/** Formatting helpers that are shared by real Node.js and the module graph. */
const HELPERS = `
  const word = (value) => typeof value === 'string' ? value : typeof value === 'function' ? 'function ' + value.name
    : typeof value === 'symbol' ? String(value) : JSON.stringify(value) ?? 'undefined';
  const told = (error) => 'failed: ' + (error instanceof Error ? error.name + ' ' + (error.code ?? error.message.split('\\n')[0]) : word(error));
  const settled = (ms) => new Promise((done) => ms === 0 ? done() : setTimeout(done, ms));
`;
const { word, told, settled } = runInThisContext(`{ ${HELPERS}; ({ word, told, settled }) }`) as {
  readonly word: (value: unknown) => string;
  readonly told: (error: unknown) => string;
  readonly settled: (ms: number) => Promise<void>;
};

const RUNNER = `
  ${HELPERS}
  const { pathToFileURL } = require('node:url');
  const answers = [];
  (async () => {
    for (const entry of JSON.parse(process.argv[2])) {
      const lines = [];
      globalThis.log = (...values) => lines.push(values.map(word).join(' '));
      try { await import(pathToFileURL(entry).href); } catch (error) { lines.push(told(error)); }
      await settled(Number(process.argv[3]));
      // On a busy machine, an import that the case did not await may still be reading its files.
      while (process.getActiveResourcesInfo().some((name) => /Req|Timeout/.test(name)))
        await new Promise(setImmediate);
      answers.push(lines);
    }
    process.stdout.write(JSON.stringify(answers));
  })();
`;

/**
 * Runs all cases in one real Node.js process and each in its own module graph, and returns their
 * logs. `settleMs` is the time to wait for work that a case started without awaiting it.
 */
export async function runBoth(
  cases: readonly ModuleCase[],
  settleMs = 15,
): Promise<{ readonly node: string[][]; readonly graph: string[][] }> {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'modules-')));
  try {
    const entries = cases.map((files, index) => {
      for (const [name, text] of Object.entries(files))
        write(join(folder, String(index), name), text);
      return join(folder, String(index), Object.keys(files)[0]!);
    });
    write(join(folder, 'runner.cjs'), RUNNER);
    const { stdout } = await promisify(execFile)(
      process.execPath,
      ['--no-warnings', join(folder, 'runner.cjs'), JSON.stringify(entries), String(settleMs)],
      { maxBuffer: 1 << 26 },
    );
    const graph: string[][] = [];
    for (const entry of entries) graph.push(await runInGraph(entry, settleMs));
    return { node: JSON.parse(stdout) as string[][], graph };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function runInGraph(entry: string, settleMs: number): Promise<string[]> {
  const lines: string[] = [];
  const log = (...values: unknown[]): void => {
    lines.push(values.map(word).join(' '));
  };
  try {
    await graphWith({ log }, true).import(entry, entry);
  } catch (error) {
    lines.push(told(error));
  }
  await settled(settleMs);
  return lines;
}

/** Creates a module graph that uses the host's built-in modules. */
export function graphWith(
  globals: Readonly<Record<string, unknown>>,
  stripsTypes = false,
): ModuleGraph {
  const require = createRequire(import.meta.url);
  const reject = (feature: string, advice: string): never => {
    throw Object.assign(new Error(`${feature}. ${advice}`), { code: 'ERR_NOT_SIMULATED', feature });
  };
  return new ModuleGraph({
    globals,
    stripsTypes,
    builtin: (name) => require(`node:${name}`) as unknown,
    boundary: { node: 'app', reject, note: () => undefined },
  });
}

export function write(path: string, text: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
