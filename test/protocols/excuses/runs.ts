import { readdirSync, readFileSync } from 'node:fs';

import type { PlantedBug } from '../../../src/protocols/kit/protocol.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { parseScenario, withSetup, type Document } from '../bug-setup.ts';
import { acceptRisks } from '../run-text.ts';
import type { Row } from './table.ts';

/** From this seed on, the cause comes three seconds later, so that it cannot disturb a bug's own faults. */
const FIRST_LATE_SEED = 101;
const getDelayMs = (seed: number): number => (seed < FIRST_LATE_SEED ? 0 : 3000);

const SCENARIOS = new URL('../../../scenarios/', import.meta.url);

const readText = (path: string): string => readFileSync(new URL(path, SCENARIOS), 'utf8');

export const readBase = ({ base, load }: Row): Document => ({
  ...parseScenario(readText(`${base}.yaml`)),
  ...load,
});

export function listBugs(row: Row): PlantedBug[] {
  return PROTOCOLS[readBase(row).protocol]!.bugs.filter(row.runs ?? (() => true));
}

/** Runs the correct code with the cause as its only fault. */
export function runExample(row: Row, seed: number): RunResult {
  return run(row, { ...readBase(row), nemesis: undefined, faults: [], ...row.example }, seed, 0);
}

/** Runs a bug with the cause. Seed 1 takes the bundled scenario that shows the bug, if there is one. */
export function runBug(row: Row, { id, setup }: PlantedBug, seed: number): RunResult {
  const bundled = seed === 1 ? findBundled(row, id) : undefined;
  return run(
    row,
    bundled ?? { ...withSetup(readBase(row), setup), bug: id },
    seed,
    getDelayMs(seed),
  );
}

/** Runs the same scenario without the bug. */
export function runControl(row: Row, { id, setup }: PlantedBug, seed: number): RunResult {
  const bundled = seed === 1 ? findBundled(row, id) : undefined;
  return run(
    row,
    { ...(bundled ?? withSetup(readBase(row), setup)), bug: undefined },
    seed,
    getDelayMs(seed),
  );
}

function findBundled({ base }: Row, id: string): Document | undefined {
  const [family] = base.split('/');
  const text = readdirSync(new URL(`${family}/`, SCENARIOS))
    .toSorted()
    .map((file) => readText(`${family}/${file}`))
    .find((one) => one.includes(`\nbug: ${id}\n`));
  return text && parseScenario(text);
}

function run(row: Row, document: Document, seed: number, delayMs: number): RunResult {
  const withCause = {
    ...document,
    // A declared violation is never excused.
    properties: undefined,
    assumes: undefined,
    require: undefined,
    baseline: undefined,
    // Impatient contenders that leave their znodes behind make a long bound very slow.
    ...(document.protocol === 'zookeeper' && document.config?.acquireTimeout && { liveness: '3s' }),
    config: { ...document.config, ...row.config },
    faults: [
      ...(document.faults ?? []),
      ...(row.faults ?? []).map(({ id, at, ...rest }) => ({
        ...rest,
        id: id === 'cause' ? id : `with-${id}`,
        at: `${parseInt(at) + delayMs}ms`,
      })),
    ],
  };
  const scenario = compileScenario(
    acceptRisks(JSON.stringify(withCause)),
    'excuse.yaml',
    PROTOCOLS,
  );
  const isScripted = seed === 1 && document.script !== undefined;
  return runScenario(scenario, { seed: isScripted ? String(document.seed ?? 1) : `zoo-${seed}` });
}
