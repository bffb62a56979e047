import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';

import { environment, Workshop } from '../../e2e/cli.ts';
import { skipUnless } from '../../support/skip.ts';

const FUZZ = join(import.meta.dirname, '../../../examples/raft-lab/fuzz.mjs');
export const PAXOS = readFileSync(join(import.meta.dirname, 'paxos.go'), 'utf8');
export const WITH_GO = {
  ...skipUnless(spawnSync('go', ['version']).status === 0, 'needs Go'),
  timeout: 900_000,
};

type Files = Readonly<Record<string, string>>;

/** Files of a tester. They do not compile, so the build must leave them out. */
const TESTER = 'package raft\nimport "testing"\nvar _ = missing\n';
const SERVER = 'package raft\ntype rfsrv struct{ missing }\n';

export const createLab2025 = (code = PAXOS): Files => ({
  'src/go.mod': 'module 6.5840\n\ngo 1.22\n\nrequire example.com/unused v1.0.0\n',
  'src/raft1/raft.go': code,
  'src/raft1/test.go': TESTER,
  'src/raft1/server.go': SERVER,
});

/** One short run, in which all servers lose power after the first snapshot. */
export const QUICK = [
  ...'--seeds 1 -j 0 --verify-determinism 0 --no-shrink'.split(' '),
  ...[
    'duration=2000ms',
    'faults=[{at: 1500ms, kind: power-loss, target: servers, for: 10ms}]',
    'clients=2',
    'disk.sync=1ms',
    'network.latency=2ms',
    'workload.think=40ms',
  ].flatMap((setting) => ['--set', setting]),
];

export function createWorkshop(files: Files) {
  const [workshop, lab] = [new Workshop(), new Workshop()];
  onTestFinished(() => {
    workshop.remove();
    lab.remove();
  });
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(lab.path(name)), { recursive: true });
    writeFileSync(lab.path(name), text);
  }
  const listChanges = () =>
    readdirSync(lab.folder, { recursive: true, encoding: 'utf8' }).map((name) => [
      name,
      statSync(lab.path(name)).mtimeMs,
    ]);
  const fuzz = (args: readonly string[], { cwd = workshop.folder, env = {} } = {}) => {
    const before = listChanges();
    const { status, stdout, stderr } = spawnSync(process.execPath, [FUZZ, lab.folder, ...args], {
      cwd,
      env: environment({ env }),
      encoding: 'utf8',
    });
    expect(listChanges()).toEqual(before);
    return { code: status, output: stdout + stderr };
  };
  return { lab, fuzz };
}
