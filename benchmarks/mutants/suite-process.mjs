// The child process of `SuiteRunner`. It runs one seed of a suite for each request.
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';

const [bundle, mutant] = process.argv.slice(2);
const activeMutant = mutant === undefined ? null : Number(mutant);

/** The mutants that could have changed the current run. */
let reached = new Set();
globalThis.isMutantActive = (id, isSame) => {
  if (activeMutant !== null) return id === activeMutant;
  try {
    if (!reached.has(id) && isSame?.() !== true) reached.add(id);
  } catch {
    reached.add(id);
  }
  return false;
};

const requestCount = new Int32Array(new SharedArrayBuffer(4));
new Worker(new URL('watchdog.mjs', import.meta.url), { workerData: requestCount }).unref();

const simulator = await import(pathToFileURL(bundle).href);
const reachedWhileLoading = reached;
const runners = new Map();

const readSuite = (suite) => simulator.readSubject(simulator.SUITE_TEXTS[suite], `${suite}.yaml`);

function createRunner({ suite, bug, mechanismChecks }) {
  let { document, protocols, ...subject } = readSuite(suite);
  const name = document.protocol;
  if (bug !== undefined && mechanismChecks) document = { ...document, bug };
  else if (bug !== undefined) protocols = { [name]: plantAsChangedRule(protocols[name], bug) };
  return new simulator.SeedRunner({ ...subject, document, protocols }, simulator.DEFAULT_PLAN);
}

/** Defines the protocol as `extendProtocol` would if a user had written the bug. */
function plantAsChangedRule(protocol, id) {
  const { nodes, monitor, bugs, ...options } = simulator.getProtocolOptions(protocol);
  const bug = bugs.planted.find((planted) => planted.id === id);
  const classes = bugs.combine?.([bug], nodes.classes) ?? { ...nodes.classes, ...bug.classes };
  const create = (context) => {
    const created = monitor.create(context);
    created.expectChangedRules?.();
    return created;
  };
  return {
    ...simulator.defineProtocol({
      ...options,
      nodes: { ...nodes, classes },
      monitor: { ...monitor, create },
    }),
    basedOn: protocol.name,
    mechanismChecks: simulator.EXTENSION_POINTS[protocol.name].mechanismChecks,
  };
}

const METHODS = {
  run({ seed, ...variant }) {
    const key = JSON.stringify(variant);
    if (!runners.has(key)) runners.set(key, createRunner(variant));
    reached = new Set(reachedWhileLoading);
    const start = process.cpuUsage();
    const scenario = runners.get(key).getScenario(String(seed));
    const options = { seed: String(seed), verdictsOnly: true, judgeBug: false };
    const result = simulator.runScenario(scenario, options);
    const property = simulator.listFailures(result).find(({ violated }) => violated)?.property;
    const { user, system } = process.cpuUsage(start);
    return {
      ...(property !== undefined && {
        failure: { outcome: property === 'no-exceptions' ? 'crash' : 'violation', property },
      }),
      isInconclusive: simulator.getOutcome(result.properties) === 'inconclusive',
      cpuMs: (user + system) / 1000,
      reached: [...reached],
      goals: simulator.measureGoals?.(variant.suite, result) ?? {},
    };
  },
  listMissedGoals(tallies) {
    if (simulator.isGoalMissed === undefined) return [];
    const total = {};
    for (const tally of tallies) simulator.mergeGoals(total, tally);
    return simulator.listGoals(total).filter(simulator.isGoalMissed);
  },
  listBugs(suite) {
    const { protocols, document } = readSuite(suite);
    return protocols[document.protocol].bugs.map(({ id }) => id);
  },
  getCoverage: () => globalThis.__coverage__,
};

process.on('message', ({ method, argument }) => {
  Atomics.add(requestCount, 0, 1);
  process.send(METHODS[method](argument));
});
