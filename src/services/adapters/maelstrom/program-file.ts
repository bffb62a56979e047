// Decides how to run a node's file, and explains why it cannot run.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, extname, join, relative } from 'node:path';

import { recordInput } from '../../../sim/index.ts';
import { formatWithVariables } from '../../../util/index.ts';

/** The part of the global object `WebAssembly` that Go needs. Node.js has no types for it. */
export interface WebAssemblyApi {
  readonly Module: (new (bytes: Uint8Array) => object) & {
    imports(module: object): { readonly module: string }[];
  };
  readonly Instance: new (module: object, imports: object) => object;
}

export interface GoBuild {
  /** Compiled once, because compiling costs more than a run. */
  readonly module: object;
  /** The path of Go's `wasm_exec.js`. */
  readonly glueFile: string;
}

export const GO_BUILD: string = formatWithVariables(
  { GOOS: 'js', GOARCH: 'wasm' },
  'go build -o node.wasm',
);
const GLUE = 'wasm_exec.js';

/**
 * Returns null for JavaScript or TypeScript.
 * @throws TypeError if the file is neither that nor a usable Go build.
 */
export function readProgramFile(file: string): GoBuild | null {
  if (/\.[cm]?[jt]s$/.test(file)) return null;
  const reject = (problem: string, fix = `Run \`${GO_BUILD}\`, and name node.wasm`): never => {
    throw new TypeError(`adapter.entry: ${relative('.', file) || '.'} ${problem}. ${fix}.`);
  };
  if (statSync(file).isDirectory() || extname(file) === '.go') reject('is not a built program');
  const bytes = readFileSync(file);
  const start = bytes.toString('latin1', 0, 100);
  if (/^#!.*\bnode\b/.test(start)) return null;
  if (!start.includes('\0'))
    reject('is not JavaScript or WebAssembly', 'Use a node in JavaScript, TypeScript or Go');
  if (!start.startsWith('\0asm')) reject('was built for a processor, and not for WebAssembly');

  const { Module } = (globalThis as unknown as { WebAssembly: WebAssemblyApi }).WebAssembly;
  let module: object;
  try {
    module = new Module(bytes);
  } catch (error) {
    return reject(`is damaged (${String(error)})`);
  }
  const hosts = Module.imports(module).map((entry) => entry.module);
  if (hosts.some((host) => host.startsWith('wasi')))
    reject('was built for WASI (GOOS=wasip1 or TinyGo), which is not supported');
  // Go 1.21 renamed the module `go`.
  if (!hosts.includes('gojs') && !hosts.includes('go')) reject('was not built by Go');
  recordInput('content', file);
  const glueFile =
    findGlueFile(dirname(file)) ??
    reject(
      `needs Go's ${GLUE}, but \`go env GOROOT\` found no Go that has it`,
      `Install Go and add it to PATH, or copy lib/wasm/${GLUE} of the Go that built the file beside it`,
    );
  return { module, glueFile };
}

function findGlueFile(folder: string): string | undefined {
  if (existsSync(join(folder, GLUE))) return join(folder, GLUE);
  // The folder's go.mod may select another release of Go.
  const { status, stdout } = spawnSync('go', ['env', 'GOROOT'], { cwd: folder, encoding: 'utf8' });
  if (status !== 0) return undefined;
  // Go 1.24 moved the file out of misc.
  return ['lib', 'misc'].map((name) => join(stdout.trim(), name, 'wasm', GLUE)).find(existsSync);
}
