// Combines the options of a `simTest` with what its body planned for one seed.
import { MAX_DURATION_US } from '../../protocols/index.ts';
import {
  parseDurationUs,
  Problems,
  takeFaultId,
  toFaultEntry,
  writeDuration,
  writeNumericSpec,
  type NumericSpec,
  type Scenario,
  type ScenarioFile,
} from '../../scenario/index.ts';
import type { DeclaredTest } from './declared-test.ts';
import { SimWorld } from './sim-world.ts';
import { createTestServices } from './test-services.ts';
import { getFaultDefinition, type Fault } from '../../sim/index.ts';
import {
  compileProgram,
  createDocument,
  parseSpec,
  withProgramDefaults,
} from '../define/program-spec.ts';

const BODY = { name: 'sim.at() or sim.when()', keys: {}, advice: {}, olderKeys: [] };

/**
 * Validates a test when it is declared. If only its body knows the duration, the checks that depend
 * on it are repeated at `sim.run()`.
 * @throws ScenarioError
 */
export function checkTest(test: DeclaredTest): void {
  const { duration } = test.spec;
  const world = new SimWorld('1', () => Promise.reject(new Error('not run')), test.options);
  world.durationUs = duration === undefined ? MAX_DURATION_US : parseDurationUs(duration);
  compileTest(test, world);
}

/** Compiles the run of a body that has reached `sim.run()`. */
export function compileTest(test: DeclaredTest, world: SimWorld): Scenario {
  const { document, numeric, problems } = planRun(test, world);
  const subject = createTestServices(test, world.listRules(), () => ({ world, end: () => [] }));
  return compileProgram(document, subject, problems, numeric);
}

/** Returns the same run as a document, whose protocol has the name of the test. */
export function writeTestDocument(test: DeclaredTest, world: SimWorld): ScenarioFile {
  const { document, numeric } = planRun(test, world);
  return { ...writeNumericSpec(document, numeric), name: test.scenarioName };
}

function planRun(
  { name, options, spec, numeric }: DeclaredTest,
  world: SimWorld,
): { document: ScenarioFile; numeric: NumericSpec; problems: Problems } {
  const problems = new Problems('simTest()', { value: options });
  const duration = writeDuration(world.durationUs);
  const complete = withProgramDefaults({ ...spec, duration }, world.eventualRules);
  const document = createDocument({ ...options, name, title: name }, complete, problems);
  // The test runner chooses the seeds.
  delete document.seed;
  if (spec.liveness === undefined && document.liveness === 'none') stopFaultsEarly(document);
  const { faults: older = [] } = numeric;
  const taken = new Set([...(document.faults ?? []), ...older].map(({ id }) => id));
  const planned = world.faults.map((fault, index) => ({ ...fault, id: takeFaultId(taken, index) }));
  const requiredFaults = planned
    .filter((_, index) => !world.optionalFaults.has(world.faults[index]!))
    .map(({ id }) => id);
  const entries = planned
    .filter(needsCompiler)
    .map((fault) => ({ ...toFaultEntry(fault), mayMiss: !requiredFaults.includes(fault.id) }));
  if (entries.length > 0) {
    parseSpec(BODY, { faults: entries });
    document.faults = [...(document.faults ?? []), ...entries];
  }
  const faults = [...older, ...planned.filter((fault) => !needsCompiler(fault))];
  return { document, numeric: { ...numeric, faults, requiredFaults }, problems };
}

/** The compiler expands the names of services and clusters, and checks what these faults need. */
function needsCompiler({ action }: Fault): boolean {
  return getFaultDefinition(action.kind).on === 'sockets' || action.kind === 'move-slot';
}

/** Without a liveness phase, the nodes need the last third of the run to recover. */
function stopFaultsEarly(document: ScenarioFile): void {
  const { nemesis, duration } = document;
  if (nemesis === undefined) return;
  const untilMs = Math.ceil((2 * parseDurationUs(duration)) / 3 / 1_000);
  document.nemesis = {
    until: writeDuration(untilMs * 1_000),
    ...(typeof nemesis === 'string' ? { profile: nemesis } : nemesis),
  };
}
