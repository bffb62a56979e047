import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';

import { environment, Workshop } from '../e2e/cli.ts';
import { skipUnless } from '../support/skip.ts';

const FUZZ = join(import.meta.dirname, '../../examples/raft-lab/fuzz.mjs');
const SIMULATION = 'raft-lab-build/simulation.mjs';
const PAXOS = readFileSync(join(import.meta.dirname, 'raft-lab/paxos.go'), 'utf8');
const hasGo = spawnSync('go', ['version']).status === 0;

type Files = Readonly<Record<string, string>>;

/** Files of a tester. They do not compile, so the build must leave them out. */
const TESTER = 'package raft\nimport "testing"\nvar _ = missing\n';
const PERSISTER = 'package raft\ntype Persister struct{ missing }\n';
const SERVER = 'package raft\ntype rfsrv struct{ missing }\n';

const createLab2025 = (code = PAXOS): Files => ({
  'src/go.mod': 'module 6.5840\n\ngo 1.22\n\nrequire example.com/unused v1.0.0\n',
  'src/raft1/raft.go': code,
  'src/raft1/test.go': TESTER,
  'src/raft1/server.go': SERVER,
});

const OLD_PAXOS = PAXOS.replaceAll(/\t"6.5840\/(raftapi|tester1)"\n|raftapi\.|tester\./g, '');
const APPLY_MSG = `package raft
type ApplyMsg struct {
  CommandValid, SnapshotValid bool
  CommandIndex, SnapshotIndex int
  Command interface{}
  Snapshot []byte
}
`;
const createOldLab = (code: string, applyMsg = APPLY_MSG): Files => ({
  'src/raft/raft.go': code,
  // A student's file with the name of a later year's tester.
  'src/raft/server.go': applyMsg,
  'src/raft/config.go': TESTER,
  'src/raft/persister.go': PERSISTER,
});

const LAB_2021: Files = {
  ...createOldLab(
    `${OLD_PAXOS.replaceAll('6.5840', '6.824').replace('.Save(', '.SaveStateAndSnapshot(')}
func (p *Paxos) CondInstallSnapshot(term, index int, snapshot []byte) bool { return true }`,
  ),
  'src/go.mod': 'module 6.824\n\ngo 1.15\n',
};
/** GOPATH and relative imports, a package of the student's, the first ApplyMsg, and no snapshots. */
const LAB_2017: Files = {
  ...createOldLab(
    OLD_PAXOS.replace('"6.5840/labgob"', '"labgob"\n"debugging"')
      .replace('6.5840/labrpc', '../labrpc')
      .replace('"debug output on stdout"', 'debugging.Text')
      .replace(/\.Save\(.*/, '.SaveRaftState(clone(state.Bytes()))')
      .replace(') Snapshot(', ') Compact(')
      .replace(/applyCh <- ApplyMsg\{SnapshotValid.*/, '')
      .replace('CommandValid: true, CommandIndex', 'Index'),
    'package raft\ntype ApplyMsg struct { Index int; Command interface{} }\n',
  ),
  'src/debugging/text.go': 'package debugging\nconst Text = "text"\n',
};

/** Describes a short run in which all servers lose power. */
const createSettings = (powerLossMs: number): string[] =>
  [
    `duration=${powerLossMs + 500}ms`,
    `faults=[{at: ${powerLossMs}ms, kind: power-loss, target: servers, for: 10ms}]`,
    'clients=2',
    'disk.sync=1ms',
    'network.latency=2ms',
    'workload.think=40ms',
  ].flatMap((setting) => ['--set', setting]);
const ONE_SEED = ['--seeds', '1', '-j', '0', '--verify-determinism', '0'];
/** The power fails after the first snapshot. */
const QUICK = [...ONE_SEED, '--no-shrink', ...createSettings(1_500)];
/** A node that panics would otherwise restart until the liveness bound. */
const UNTIL_HEAL = ['--set', 'liveness=none'];

function createWorkshop(files: Files) {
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
  return { workshop, lab, fuzz };
}

describe('the kit for the Raft lab', { ...skipUnless(hasGo, 'needs Go'), timeout: 900_000 }, () => {
  test.each([
    ['2025', createLab2025(), []],
    ['2021', LAB_2021, []],
    ['2017', LAB_2017, ['snapshots']],
  ])('passes a correct node in the layout of %s', (_, files, notExercised) => {
    const { code, output } = createWorkshop(files).fuzz(QUICK);
    expect(code, output).toBe(0);
    expect(output.match(/(?<=^Not exercised: )\w+/gm) ?? []).toEqual(notExercised);
  });

  test('finds, shrinks and replays a log that was not saved', () => {
    const code = PAXOS.replace('Encode(p.register)', 'Encode(Register{})');
    const { workshop, fuzz } = createWorkshop(createLab2025(code));
    const settings = [...createSettings(500), '--set', 'workload.operations=8'];
    const found = fuzz([...ONE_SEED, ...settings, '--shrink-runs', '4']);
    expect(found.code, found.output).toBe(1);
    const [, before, after] = /Shrunk run.*events (\d+) -> (\d+)/.exec(found.output)!;
    expect(Number(after)).toBeLessThan(Number(before));
    const [, hash] = /--expect (\w+)/.exec(found.output)!;
    const replay = workshop.spawned([
      'replay',
      SIMULATION,
      '--seed',
      '1',
      ...settings,
      '--expect',
      hash!,
    ]);
    expect(replay.code, replay.stdout + replay.stderr).toBe(1);
    expect(replay.stdout).toContain(hash);
  });

  test.each([
    ['applyCh delivered index', 'state.Bytes(), p.latest.Snapshot', 'state.Bytes(), nil', 1_500],
    ['applied different commands', 'log[applied]}', 'log[applied] + "  "[:p.me]}', 1_000],
  ])('reports "%s"', (message, correct, mistake, powerLossMs) => {
    const { fuzz } = createWorkshop(createLab2025(PAXOS.replace(correct, mistake)));
    const settings = [...createSettings(powerLossMs), ...UNTIL_HEAL];
    expect(fuzz([...ONE_SEED, '--no-shrink', ...settings]).output).toContain(message);
  });

  test('names the parts of the lab that are not written yet', () => {
    const code = PAXOS.replace('p.persister.Save(', '// $&').replace('p.keep(index,', '// $&');
    const { output } = createWorkshop(createLab2025(code)).fuzz(['--help']);
    expect(output.match(/(?<=^Not exercised: )\w+/gm)).toEqual(['crashes', 'snapshots']);
  });

  test.each([
    ['no Raft', { 'main.go': 'package main' }, /func Make.*raft\.go/],
    ['two Rafts', { ...createLab2025(), 'old/raft.go': PAXOS }, /several[^]*old[^]*raft1/],
    ['another Make', createLab2025(PAXOS.replace('me int,', 'me string,')), /Make\(peers/],
    ['a missing package', createLab2025(PAXOS.replace('"fmt"', '"6.5840/x"')), /"6.5840\/x"/],
    [
      'a changed Persister',
      createLab2025(PAXOS.replace('ReadSnapshot', 'ReadMine')),
      /raft1.raft\.go:\d+.*ReadMine[^]*Persister/,
    ],
  ])('explains a lab with %s', (_, files, message) => {
    const { code, output } = createWorkshop(files).fuzz([]);
    expect(output).toMatch(message);
    expect(code).toBe(64);
  });

  test('needs Go, and a current folder outside the lab', () => {
    const { lab, fuzz } = createWorkshop(createLab2025());
    expect(fuzz([], { env: { PATH: lab.folder } }).output).toContain('Install Go');
    expect(fuzz([], { cwd: lab.path('src') }).output).toContain('outside the lab');
  });
});
