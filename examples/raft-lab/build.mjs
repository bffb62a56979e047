// Compiles a copy of the lab's Raft with the kit, and writes the simulation that runs it.

import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';

import { LabError, listFeatures, readGoMod, readLab } from './layout.mjs';

const MIN_GO_MINOR = 21;
const GO_ENV = {
  GOOS: 'js',
  GOARCH: 'wasm',
  GO111MODULE: 'on',
  GOWORK: 'off',
  GOFLAGS: '-mod=mod',
};
/** Declarations that a Raft may use from the tester's files, which the build leaves out. */
const TESTER_DECLARATIONS = {
  Persister: 'type Persister = tester.Persister',
  clone: 'func clone(data []byte) []byte { return append([]byte{}, data...) }',
  SnapShotInterval: 'const SnapShotInterval = 10',
};

/**
 * Writes `node.wasm` and `simulation.mjs` into `output`.
 * @param {string} path The Raft's package, or a folder above it.
 * @param {string} output
 * @returns {{ folder: string, notExercised: string[] }}
 * @throws {LabError}
 */
export function buildLab(path, output) {
  const lab = readLab(path, findGoRoot());
  for (const folder of [path, lab.root])
    if ((realpathSync(dirname(output)) + sep).startsWith(realpathSync(folder) + sep))
      throw new LabError(
        `The kit writes its build and its results into the current folder, which is part of ${resolve(folder)}. Run the command in a folder outside the lab.`,
      );
  const source = resolve(output, '.source');
  rmSync(source, { recursive: true, force: true });
  cpSync(new URL('kit', import.meta.url), source, { recursive: true });
  writeModule(lab, source);
  compile(lab, source);

  const features = listFeatures(lab);
  writeFileSync(join(output, 'features.json'), `${JSON.stringify(features)}\n`);
  cpSync(new URL('simulation.mjs', import.meta.url), join(output, 'simulation.mjs'));
  const notExercised = [
    !features.persistence && 'crashes and power losses, because the Raft never saves its state',
    !features.snapshots &&
      'snapshots, because the Raft has no Snapshot(index, snapshot) with a body, or ApplyMsg has no SnapshotValid',
  ];
  return { folder: lab.folder, notExercised: notExercised.filter(Boolean) };
}

function findGoRoot() {
  const { status, stdout } = spawnSync('go', ['env', 'GOROOT', 'GOVERSION'], { encoding: 'utf8' });
  const fix = `Install Go 1.${MIN_GO_MINOR} or later, and add it to PATH.`;
  if (status !== 0) throw new LabError(`The command \`go env\` failed. ${fix}`);
  const [goRoot, version] = stdout.split(/\r?\n/);
  if (Number(/go1\.(\d+)/.exec(version)?.[1] ?? 0) < MIN_GO_MINOR)
    throw new LabError(`The Go in ${goRoot} is too old. ${fix}`);
  return goRoot;
}

function writeModule(lab, source) {
  const locate = (importPath) => join(source, importPath.slice('lab/'.length));
  for (const [importPath, sources] of lab.packages) {
    mkdirSync(locate(importPath), { recursive: true });
    // The directive makes compile errors and stacks name the original file.
    for (const { path, text } of sources)
      writeFileSync(join(locate(importPath), basename(path)), `//line ${path}:1:1\n${text}`);
  }
  writeFileSync(join(locate(lab.importPath), 'kit_tester.go'), declareMissing(lab));
  const makeFile = join(source, 'node/make.go');
  writeFileSync(makeFile, readFileSync(makeFile, 'utf8').replace('lab/student', lab.importPath));

  // The version stays, because Go 1.22 changed the meaning of loop variables.
  const goMod = readGoMod(lab.root);
  const version = /^go\s+1\.(\d+)/m.exec(goMod)?.[1] ?? MIN_GO_MINOR;
  const needsModules = lab.dependencies.length > 0;
  writeFileSync(
    join(source, 'go.mod'),
    needsModules
      ? goMod.replace(/^module\s.*/m, 'module lab')
      : `module lab\n\ngo 1.${Math.max(version, 13)}\n`,
  );
  if (needsModules && existsSync(join(lab.root, 'go.sum')))
    writeFileSync(join(source, 'go.sum'), readFileSync(join(lab.root, 'go.sum')));
}

function declareMissing({ packages, importPath }) {
  const code = packages
    .get(importPath)
    .map((source) => source.code)
    .join('\n');
  const declarations = Object.entries(TESTER_DECLARATIONS)
    .filter(
      ([name]) =>
        !new RegExp(`^(?:func|type|const|var) ${name}\\b|^\\s+${name}( int)?\\s*=`, 'm').test(code),
    )
    .map(([, declaration]) => declaration);
  return [
    /^package \w+/m.exec(code)[0],
    'import tester "lab/tester1"',
    'var _ *tester.Persister',
    ...declarations,
    '',
  ].join('\n');
}

function compile({ folder, dependencies }, source) {
  const args = ['build', '-buildvcs=false', '-o', join('..', 'node.wasm'), './node'];
  const env = { ...process.env, ...GO_ENV };
  const { status, stderr } = spawnSync('go', args, { cwd: source, env, encoding: 'utf8' });
  if (status === 0) return;
  throw new LabError(
    [
      `The Raft in ${folder} does not compile with the kit:`,
      stderr.trimEnd(),
      'If `go build` fails in that folder too, fix that first. Otherwise, the Raft uses something that it added to',
      "labrpc, labgob, the Persister or the tester, all of which the kit replaces. Move that code into a file of the Raft's own.",
      ...dependencies.map(
        (name) => `Go must also be able to download ${name}, and build it for WebAssembly.`,
      ),
    ].join('\n'),
  );
}
