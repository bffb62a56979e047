// The child process of `SuiteRunner`. It runs one seed or batch of a suite for each request.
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

// As in the workers of a campaign.
simulator.AmbientGuard.keepInstalled();

// The watchdog limits one run, but a batch and its planning make many.
const { end } = simulator.World.prototype;
simulator.World.prototype.end = function (isTruncated) {
  Atomics.add(requestCount, 0, 1);
  end.call(this, isTruncated);
};

const readSuite = (suite) => simulator.readSubject(simulator.SUITE_TEXTS[suite], `${suite}.yaml`);

function createSubject({ suite, bug, mechanismChecks }) {
  let { document, protocols, ...subject } = readSuite(suite);
  const name = document.protocol;
  if (bug !== undefined && mechanismChecks) document = { ...document, bug };
  else if (bug !== undefined) protocols = { [name]: plantAsChangedRule(protocols[name], bug) };
  return { ...subject, document, protocols };
}

const createPlan = ({ strategy = 'random' }) => ({ ...simulator.DEFAULT_PLAN, strategy });

function getRunner(variant) {
  const key = JSON.stringify(variant);
  if (!runners.has(key))
    runners.set(key, new simulator.SeedRunner(createSubject(variant), createPlan(variant)));
  return runners.get(key);
}

function findFailure(result) {
  const property = simulator.listFailures(result).find(({ violated }) => violated)?.property;
  return property && { outcome: property === 'no-exceptions' ? 'crash' : 'violation', property };
}

function measureCpuMs(start) {
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}

/** Makes the runs that a campaign makes for this seed. Yields each report with a getter of its scenario. */
function* runAsCampaign(variant, seed) {
  const runner = getRunner(variant);
  if (variant.strategy !== 'systematic') {
    yield [
      runner.run(seed),
      () => simulator.generateDocument(createSubject(variant), seed, createPlan(variant)),
    ];
    return;
  }
  const batch = runner.search.findBatch(Number(seed)) ?? runner.search.drawSample(seed);
  yield* runTrials(runner, batch);
}

function* runTrials(runner, batch) {
  for (const trial of batch.trials) {
    const steps = runner.runTrial(trial);
    let step = steps.next();
    while (!step.done) step = steps.next();
    if (step.value !== null) yield [step.value, () => trial.toDocument()];
  }
}

function findFailedTrial(runner, batch) {
  for (const [{ result, seed }] of runTrials(runner, batch)) {
    const failure = findFailure(result);
    if (failure !== undefined) return { failure, seed };
  }
  return {};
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
    const runner = getRunner(variant);
    reached = new Set(reachedWhileLoading);
    const start = process.cpuUsage();
    const scenario = runner.getScenario(String(seed));
    const options = { seed: String(seed), verdictsOnly: true, judgeBug: false };
    const result = simulator.runScenario(scenario, options);
    return {
      failure: findFailure(result),
      isInconclusive: simulator.getOutcome(result.properties) === 'inconclusive',
      cpuMs: measureCpuMs(start),
      reached: [...reached],
      goals: simulator.measureGoals?.(variant.suite, result) ?? {},
    };
  },
  /** Stops at the first failure, and returns its scenario. */
  runBatch({ seed, ...variant }) {
    const start = process.cpuUsage();
    const counts = { runs: 0, inconclusiveRuns: 0 };
    try {
      for (const [report, getDocument] of runAsCampaign(variant, String(seed))) {
        counts.runs += 1;
        if (report.outcome === 'inconclusive') counts.inconclusiveRuns += 1;
        const failure = findFailure(report.result);
        if (failure === undefined) continue;
        const cpuMs = measureCpuMs(start);
        return { ...counts, cpuMs, failure, seed: report.seed, document: getDocument() };
      }
    } catch (error) {
      // A search that cannot start has not found the bug.
      if (!['CampaignError', 'ScenarioError'].includes(error.constructor.name)) throw error;
      return { ...counts, cpuMs: measureCpuMs(start), refusal: error.message };
    }
    return { ...counts, cpuMs: measureCpuMs(start) };
  },
  /** Makes the small runs that a plain campaign samples after this seed. */
  runSample({ seed, ...variant }) {
    if (!simulator.isFollowedBySample(createSubject(variant), String(seed))) return {};
    const runner = getRunner(variant);
    return findFailedTrial(runner, runner.search.drawSample(String(seed), false));
  },
  /** Makes a batch of `--depth 1`. The systematic search keeps some numbers for samples. */
  runSingleFaults({ seed, ...variant }) {
    const runner = getRunner(variant);
    const batch = seed <= runner.search.findLastBatch(1) ? runner.search.findBatch(seed) : null;
    return batch === null ? {} : findFailedTrial(runner, batch);
  },
  runWithoutBug({ suite, seed, document }) {
    delete document.bug;
    const scenario = simulator.compileDocument({ ...readSuite(suite), document });
    return { failure: findFailure(simulator.runScenario(scenario, { seed })) };
  },
  listMissedGoals(tallies) {
    if (simulator.isGoalMissed === undefined) return [];
    const total = {};
    for (const tally of tallies) simulator.mergeGoals(total, tally);
    return simulator.listGoals(total).filter(simulator.isGoalMissed);
  },
  listBugs(suite) {
    const { protocols, document } = readSuite(suite);
    // A suite of one replication scheme does not run the code of the others.
    const scheme = document.config?.writes;
    return protocols[document.protocol].bugs
      .filter(
        ({ setup }) => scheme === undefined || (setup?.config?.writes ?? 'primary') === scheme,
      )
      .map(({ id }) => id);
  },
  /** Returns Istanbul's counters of functions and branches, and resets them. */
  takeCoverage() {
    const counters = {};
    for (const [file, { f, b }] of Object.entries(globalThis.__coverage__)) {
      counters[file] = structuredClone({ f, b });
      for (const id in f) f[id] = 0;
      for (const id in b) b[id].fill(0);
    }
    return counters;
  },
};

process.on('message', ({ method, argument }) => {
  Atomics.add(requestCount, 0, 1);
  process.send(METHODS[method](argument));
});
