// What the benchmark measures and checks for one bug.
import { matches } from './bugs.mjs';
import { fuzz, fuzzUntil, printRun, replayElsewhere, run } from './cli.mjs';
import { extractExplanation, scoreExplanation } from './explanation.mjs';
import { prepareProject } from './project.mjs';

export async function prepareProjects(bug, cache) {
  return {
    buggy: await prepareProject(bug, 'buggy', cache),
    fixed: bug.fixed === null ? null : await prepareProject(bug, 'fixed', cache),
  };
}

/** Whether the fixed version also shows the symptom under the faults of a saved run. */
async function isSharedByFixed(bug, { buggy, fixed }, profile, saved) {
  const { failures } = await replayElsewhere(buggy, fixed, profile, saved);
  return failures.some((one) => matches(bug, one));
}

/**
 * Fuzzes the buggy version until a run shows the symptom and the fixed version does not. With a
 * `property`, only violations of that one count.
 */
export async function findBug(bug, projects, profile, maxRuns, property) {
  const { buggy, fixed } = projects;
  const rejectedRuns = [];
  const failure = await fuzzUntil(buggy, profile, maxRuns, async (candidate) => {
    if (!matches(bug, candidate)) return false;
    if (property !== undefined && candidate.property !== property) return false;
    if (fixed === null) return true;
    const saved = await run(buggy, profile, candidate.seed);
    const isShared = await isSharedByFixed(bug, projects, profile, saved);
    if (isShared) rejectedRuns.push(candidate.seed);
    return !isShared;
  });
  if (failure === null) return { found: null, rejectedRuns };
  const { runs, cpuSeconds, seed, signature, sentence } = failure;
  return {
    found: { runs, cpuSeconds, run: seed, property: failure.property, signature, sentence },
    rejectedRuns,
  };
}

/** Tries the last failing run before a search. Returns the run that shows the bug, or null. */
export async function findBugAgain(bug, projects, profile, maxRuns, known) {
  // The plan may no longer have this run. Any other error ends the search too.
  const saved = await run(projects.buggy, profile, known.run).catch(() => null);
  const isShown = saved?.failures.some(
    (one) => one.verdict === 'violated' && one.property === known.property && matches(bug, one),
  );
  if (isShown && !(projects.fixed && (await isSharedByFixed(bug, projects, profile, saved))))
    return known.run;
  const { found } = await findBug(bug, projects, profile, maxRuns, known.property);
  return found?.run ?? null;
}

/** Repeats the run that found a bug. It is stale if it no longer shows the symptom. */
export async function measureExplanation(bug, { buggy }, profile, found) {
  if (found === null) return null;
  const { failures, story } = await run(buggy, profile, found.run);
  const isStale = !failures.some((one) => matches(bug, one));
  const output = isStale ? '' : await printRun(buggy, profile, found.run);
  const explanation = extractExplanation(output, story?.why ?? []);
  return { isStale, ...scoreExplanation(bug, explanation), ...explanation };
}

/** Fuzzes the fixed version. The `explanation` of an untraced failure is null. */
export async function fuzzFixed(bug, { fixed }, profile, runs) {
  if (fixed === null || runs === 0) return null;
  const { verdict, reasons, seeds, inconclusive, errors, divergences, buckets } = await fuzz(
    fixed,
    profile,
    runs,
  );
  const failures = buckets.map((bucket) => ({
    signature: bucket.signature,
    count: bucket.count,
    run: bucket.seed,
    sentence: bucket.sentence,
    explanation: bug.otherFailures.find((other) => matches(other, bucket))?.explanation ?? null,
  }));
  return { verdict, reasons, runs: seeds, inconclusive, errors, divergences, failures };
}

/** Runs the manifest's schedule on both versions, and returns what contradicts the manifest. */
export async function checkSchedule(bug, { buggy, fixed }) {
  const problems = [];
  const describe = (failures) =>
    failures.map(({ property, sentence }) => `${property}: ${sentence}`).join('; ');
  const expectPass = async (title, project, faults) => {
    const { failures } = await run(project, faults, bug.seed);
    if (failures.length > 0) problems.push(`${title} does not pass: ${describe(failures)}`);
  };
  const { failures } = await run(buggy, 'schedule', bug.seed);
  if (!failures.some((one) => one.verdict === 'violated' && matches(bug, one)))
    problems.push(
      `the buggy version does not show the symptom: ${describe(failures) || 'the run passes'}`,
    );
  if (fixed !== null) await expectPass('the fixed version', fixed, 'schedule');
  // A bug with an empty schedule is a race, which needs no fault.
  if (bug.schedule.length > 0) await expectPass('a run without faults', buggy, 'none');
  return problems;
}
