// Combines the options of a `simTest` with what its body planned for one seed.
import { MAX_DURATION_US } from '../../protocols/index.ts';
import {
  EXPERIMENT_CHECKS,
  hasAnyFault,
  parseDurationUs,
  Problems,
  takeFaultId,
  toFaultEntry,
  withDefaultChecks,
  writeDuration,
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
  withSimulationDefaults,
} from '../define/program-spec.ts';

const BODY = { name: 'sim.at() or sim.when()', keys: {}, advice: {} };

/**
 * Returns the `sim` of a body that has added nothing. If only the body knows the duration, it is the
 * longest possible, so that the options are valid if any duration makes them so.
 */
export function createEmptyWorld(test: DeclaredTest): SimWorld {
  const { duration } = test.spec;
  const world = new SimWorld('1', () => Promise.reject(new Error('not run')), test.options);
  world.durationUs = duration === undefined ? MAX_DURATION_US : parseDurationUs(duration);
  return world;
}

/**
 * Compiles the run of a body that has reached `sim.run()`.
 * @throws ScenarioError
 */
export function compileTest(test: DeclaredTest, world: SimWorld): Scenario {
  const { document, faults, optionalIds, problems } = planRun(test, world);
  const subject = createTestServices(test, world.listRules(), () => ({ world, end: () => [] }));
  const scenario = compileProgram(document, subject, problems);
  return {
    ...scenario,
    faults: [...scenario.faults, ...faults],
    mayMiss: new Set([...scenario.mayMiss, ...optionalIds]),
  };
}

/** Returns the same run as a document, whose protocol has the name of the test. */
export function writeTestDocument(test: DeclaredTest, world: SimWorld): ScenarioFile {
  const { document, faults, optionalIds } = planRun(test, world);
  const entries = faults.map((fault) => ({
    ...toFaultEntry(fault),
    ...(optionalIds.includes(fault.id) && { mayMiss: true }),
  }));
  return {
    ...document,
    ...(entries.length > 0 && { faults: [...(document.faults ?? []), ...entries] }),
    name: test.scenarioName,
  };
}

interface PlannedRun {
  readonly document: ScenarioFile;
  /** The faults of the body that need no compiler, and are therefore not in the document. */
  readonly faults: readonly Fault[];
  /** The ids of the body's faults that may have no effect. */
  readonly optionalIds: readonly string[];
  readonly problems: Problems;
}

function planRun({ name, options, spec }: DeclaredTest, world: SimWorld): PlannedRun {
  const problems = new Problems('simTest()', { value: options });
  const duration = writeDuration(world.durationUs);
  const complete = withSimulationDefaults({ ...spec, duration });
  const document = createDocument({ ...options, name, title: name }, complete, problems);
  // The test runner chooses the seeds.
  delete document.seed;
  const awaitsRecovery =
    (spec.liveness ?? spec.idle ?? Object.keys(world.eventualRules)[0]) !== undefined;
  if (!awaitsRecovery) stopFaultsEarly(document);
  const taken = new Set(document.faults?.map(({ id }) => id));
  const planned = world.faults.map((fault, index) => ({ ...fault, id: takeFaultId(taken, index) }));
  const optionalIds = planned
    .filter((_, index) => world.optionalFaults.has(world.faults[index]!))
    .map(({ id }) => id);
  const entries = planned
    .filter(needsCompiler)
    .map((fault) => ({ ...toFaultEntry(fault), mayMiss: optionalIds.includes(fault.id) }));
  if (entries.length > 0) {
    parseSpec(BODY, { faults: entries });
    document.faults = [...(document.faults ?? []), ...entries];
  }
  const faults = planned.filter((fault) => !needsCompiler(fault));
  const getsChecks = options.watched !== undefined && (planned.length > 0 || hasAnyFault(document));
  // An experiment would take the place of a seed, and would run without the faults of the test.
  const checked = getsChecks ? withDefaultChecks(document, EXPERIMENT_CHECKS) : document;
  return { document: checked, faults, optionalIds, problems };
}

/** The compiler expands the names of services and clusters, and checks what these faults need. */
function needsCompiler({ action }: Fault): boolean {
  return getFaultDefinition(action.kind).on === 'sockets' || action.kind === 'move-slot';
}

/** Unless the test says what recovery is, the nodes need the last third of the run before its assertions. */
function stopFaultsEarly(document: ScenarioFile): void {
  const { nemesis, duration } = document;
  if (nemesis === undefined) return;
  const untilMs = Math.ceil((2 * parseDurationUs(duration)) / 3 / 1_000);
  document.nemesis = {
    until: writeDuration(untilMs * 1_000),
    ...(typeof nemesis === 'string' ? { profile: nemesis } : nemesis),
  };
}
