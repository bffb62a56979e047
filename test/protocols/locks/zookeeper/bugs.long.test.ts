import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { zookeeper } from '../../../../src/protocols/locks/zookeeper/index.ts';
import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';

const FOLDER = new URL('../../../../scenarios/zookeeper/', import.meta.url);
const texts = readdirSync(FOLDER).map((file) => readFileSync(new URL(file, FOLDER), 'utf8'));

/**
 * Returns the bug's scenario, or the scenario `file` with the bug planted, without expected
 * failures.
 */
function planted(bug: string, file: string | undefined): string {
  const dedicated = texts.find((text) => text.includes(`\nbug: ${bug}\n`));
  const text =
    file === undefined ? dedicated! : readFileSync(new URL(`${file}.yaml`, FOLDER), 'utf8');
  // A paused holder violates belief with any code, which would stop the run before its write.
  // Impatient contenders that leave their znodes behind make a long bound very slow.
  return text
    .replace('fence: czxid, check: none', '$&, checkBelief: false')
    .replace(/^properties:[\s\S]*/m, '')
    .replace(/(?<=acquireTimeout: 40ms[^]*)liveness: 20s/, 'liveness: 3s')
    .replace(/^protocol: zookeeper$(\nbug: .*$)?/m, `protocol: zookeeper\nbug: ${bug}`);
}

function caught(bug: string, file: string | undefined, seeds: number): readonly string[] {
  const scenario = compileScenario(planted(bug, file), `${bug}.yaml`, PROTOCOLS);
  for (let seed = 1; seed <= seeds; seed += 1) {
    const { properties } = runScenario(scenario, { seed: String(seed) });
    const found = properties.filter(({ verdict }) => verdict === 'violated');
    if (found.length > 0) return found.map(({ name }) => name);
  }
  return [];
}

/** For bugs without a dedicated scenario: a scenario that exposes them, and the number of seeds. */
const WHERE: Readonly<Record<string, readonly [string, number]>> = {
  'watch-everybody': ['zk-queue', 1],
  'watch-the-lowest': ['zk-queue', 1],
  'watch-after-check': ['zk-happy', 100],
  'sort-by-full-name': ['zk-queue', 1],
  'wrong-predecessor': ['zk-queue', 1],
  'watch-once': ['zk-middle-waiter-dies', 1],
  'interrupted-after-create': ['zk-faults-impatient', 20],
  'timed-out-waiter-stays': ['zk-faults-impatient', 5],
  'expired-holder-goes-on': ['zk-session-lost', 1],
  'commit-not-announced': ['zk-faults', 1],
  'sessions-not-taken-over': ['zk-faults', 100],
};

// `late-messages.test.ts` has the scripts of the others.
it.each(zookeeper.bugs.filter(({ setup }) => !setup?.byScript).map(({ id }) => id))(
  '%s is caught by one of its caughtBy properties',
  (bug) => {
    const [file, seeds] = WHERE[bug] ?? [undefined, 1];
    const found = caught(bug, file, seeds);
    const named = zookeeper.bugs.find(({ id }) => id === bug)!.caughtBy;
    expect(found.filter((name) => named.includes(name))).not.toEqual([]);
  },
);

it('servers that only the confirming reads keep busy get no further bound', () => {
  const text = planted('timed-out-waiter-stays', 'zk-faults-impatient');
  const { world } = runScenario(compileScenario(text, 'a.yaml', PROTOCOLS), { seed: '1' });
  // The run lasts 10 s, and each bound 3 s.
  expect(Math.floor(world.simulation.nowUs / 1e6)).toBe(16);
});

it('correct code passes the scenario of every bug', () => {
  // The baseline of a bug's scenario already runs it with correct code.
  const dedicated = texts.filter((text) => /^bug: /m.test(text) && !/^baseline: /m.test(text));
  for (const text of dedicated) {
    const correct = text.replace(/^bug: .*\n/m, '').replace(/^properties:[\s\S]*/m, '');
    const scenario = compileScenario(correct, 'correct.yaml', PROTOCOLS);
    const { properties } = runScenario(scenario, { seed: '1' });
    expect(properties.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  }
});
