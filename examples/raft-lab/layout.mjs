// Finds the Raft in a lab of any year, and reads the sources that it needs. It writes nothing.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';

/** A lab that the kit cannot build. The message has the cause and the fix. */
export class LabError extends Error {}

const STAND_INS = ['labrpc', 'labgob', 'tester1'];
const MAX_SEARCH_DEPTH = 4;
const COMMENT_OR_LITERAL = /\/\/.*|\/\*[^]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`/g;
const IMPORTS = /^import\s*(?:\([^)]*\)|.*)/gm;
const MAKE = /^func Make\(([^)]*)\)/m;
const MAKE_PARAMETERS =
  /^\s*\w+ \[\]\*\w+\.ClientEnd,\s*\w+ int,\s*\w+ \*(?:\w+\.)?Persister,\s*\w+ chan(?:<-)? [\w.]+,?\s*$/;
/** The course's tester shares the Raft's package. Its files have names that students use too. */
const TESTER = /^(?:import)?\s*"testing"$|^type (?:Persister|rfsrv|Rfproxy) struct/m;

/**
 * @typedef {{ path: string, text: string, code: string }} Source `code` is `text` with its comments blanked.
 * @typedef {object} Lab
 * @property {string} root The folder of go.mod, or else the parent of the Raft's package.
 * @property {string} folder The Raft's package.
 * @property {string} importPath Its path in the build.
 * @property {Map<string, Source[]>} packages By path in the build, with imports rewritten to such paths.
 * @property {string[]} dependencies The imports from other modules.
 * @property {string} code The code of all packages, without comments.
 */

/**
 * @param {string} path The Raft's package, or a folder above it.
 * @param {string} goRoot
 * @returns {Lab}
 */
export function readLab(path, goRoot) {
  const folder = findRaft(resolve(path));
  const root = findModule(folder) ?? dirname(folder);
  const moduleName = /^module\s+"?([^\s"]+)/m.exec(readGoMod(root))?.[1];
  const packages = new Map();
  const dependencies = new Set();

  const addPackage = (directory) => {
    // The prefix keeps the lab's packages apart from the kit's.
    const importPath = ['lab/student', ...relative(root, directory).split(sep)]
      .filter(Boolean)
      .join('/')
      .replaceAll(/\.\.|[^\w./-]/g, '_');
    if (packages.has(importPath)) return importPath;
    packages.set(importPath, []);
    for (const source of readSources(directory)) {
      if (directory === folder && TESTER.test(source.code) && !MAKE.test(source.code)) continue;
      const text = rewriteImports(source, (name) => resolveImport(name, source.path));
      packages.get(importPath).push({ ...source, text: rewriteFieldReads(text) });
    }
    return importPath;
  };

  const resolveImport = (name, file) => {
    if (STAND_INS.includes(basename(name))) return `lab/${basename(name)}`;
    if (!name.startsWith('.') && existsSync(join(goRoot, 'src', name))) return name;
    const candidates = listCandidates(name, dirname(file), root, moduleName);
    const found = candidates.find((directory) => readSources(directory).length > 0);
    if (found !== undefined) return addPackage(found);
    if (basename(name) === 'raftapi') return 'lab/raftapi';
    if (candidates.length > 0)
      throw new LabError(
        `${file} imports "${name}", which is not in ${root}. Restore that package, or require its module in a go.mod.`,
      );
    dependencies.add(name);
    return name;
  };

  const importPath = addPackage(folder);
  const code = [...packages.values()].flatMap((all) => all.map((one) => one.code)).join('\n');
  checkInterface(folder, packages.get(importPath));
  return { root, folder, importPath, packages, dependencies: [...dependencies], code };
}

/** Returns the parts of the lab that the Raft implements. */
export function listFeatures({ code }) {
  return {
    persistence: /\.Save(?:RaftState|StateAndSnapshot)?\b/.test(code),
    // The handout's Snapshot has an empty body.
    snapshots:
      /^func \([^)]*\) Snapshot\(\w+ int, \w+ \[\]byte\)[^{]*\{\s*[^\s}]/m.test(code) &&
      /\bSnapshotValid\b/.test(code),
    conditionalInstall: /^func \([^)]*\) CondInstallSnapshot\(/m.test(code),
  };
}

/** Returns an empty string for the years before Go modules. */
export function readGoMod(root) {
  return existsSync(join(root, 'go.mod')) ? readFileSync(join(root, 'go.mod'), 'utf8') : '';
}

function findRaft(path) {
  if (!isDirectory(path))
    throw new LabError(`${path} is not a folder. Name the folder that contains raft.go.`);
  const found = listRafts(path, MAX_SEARCH_DEPTH);
  if (found.length === 1) return found[0];
  throw new LabError(
    found.length === 0
      ? `No Go package in ${path} has the lab's \`func Make\` and \`Start\`. Name the folder that contains raft.go.`
      : `${path} has several Rafts. Name one of them:\n  ${found.join('\n  ')}`,
  );
}

function listRafts(directory, depth) {
  const sources = readSources(directory);
  const has = (pattern) => sources.some(({ code }) => pattern.test(code));
  if (has(MAKE) && has(/^func \([^)]*\) Start\(/m) && has(/\bApplyMsg\b/)) return [directory];
  if (depth === 0) return [];
  return readdirSync(directory, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !/^\.|^(?:node_modules|vendor)$/.test(entry.name))
    .flatMap(({ name }) => listRafts(join(directory, name), depth - 1));
}

function findModule(directory) {
  if (existsSync(join(directory, 'go.mod'))) return directory;
  return dirname(directory) === directory ? undefined : findModule(dirname(directory));
}

/** Lists the folders that an import may mean. There are none for another module. */
function listCandidates(name, directory, root, moduleName) {
  if (name.startsWith('.')) return [join(directory, name)];
  if (moduleName !== undefined && `${name}/`.startsWith(`${moduleName}/`))
    return [join(root, name.slice(moduleName.length))];
  const parts = name.split('/');
  if (moduleName !== undefined && /\.[a-z]/.test(parts[0])) return [];
  // Under GOPATH, the path may begin with folders above the lab.
  return parts.map((_, index) => join(root, ...parts.slice(index)));
}

function checkInterface(folder, sources) {
  const { path, code } = sources.find((source) => MAKE.test(source.code));
  if (!MAKE_PARAMETERS.test(MAKE.exec(code)[1].replaceAll(/\s+/g, ' ')))
    throw new LabError(
      `Make in ${path} has other parameters than the lab's. Declare it as Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg).`,
    );
  if (!sources.some((source) => /^func \([^)]*\) GetState\(\)/m.test(source.code)))
    throw new LabError(`The Raft in ${folder} has no method GetState() (int, bool). Add it.`);
}

/** @returns {Source[]} */
function readSources(directory) {
  if (!isDirectory(directory)) return [];
  return readdirSync(directory)
    .filter((name) => /^[^._].*(?<!_test)\.go$/.test(name) && !isDirectory(join(directory, name)))
    .sort()
    .map((name) => {
      const path = join(directory, name);
      const text = readFileSync(path, 'utf8').replace(/^\uFEFF/, '');
      const blank = (token) => (token.startsWith('/') ? token.replaceAll(/./g, ' ') : token);
      return { path, text, code: text.replaceAll(COMMENT_OR_LITERAL, blank) };
    });
}

/** Keeps the line numbers. */
function rewriteImports({ text, code }, rename) {
  let result = text;
  for (const { 0: block, index } of [...code.matchAll(IMPORTS)].reverse()) {
    const renamed = block.replaceAll(/"([^"]+)"/g, (_, name) => `"${rename(name)}"`);
    result = result.slice(0, index) + renamed + result.slice(index + block.length);
  }
  return result;
}

/** Until 2024, the Persister was in the Raft's package, so a Raft could read its private fields. */
function rewriteFieldReads(text) {
  return text
    .replaceAll(/(?<=\bpersister\.)raftstate\b/g, 'ReadRaftState()')
    .replaceAll(/(?<=\bpersister\.)snapshot\b/g, 'ReadSnapshot()');
}

function isDirectory(path) {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}
