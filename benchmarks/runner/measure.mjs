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

/** Fuzzes the buggy version until a run shows the symptom and the fixed version does not. */
export async function findBug(bug, { buggy, fixed }, profile, maxRuns) {
  const rejectedRuns = [];
  const failure = await fuzzUntil(buggy, profile, maxRuns, async (candidate) => {
    if (!matches(bug, candidate)) return false;
    if (fixed === null) return true;
    const { failures } = await replayElsewhere(buggy, fixed, profile, candidate);
    const isShared = failures.some((one) => matches(bug, one));
    if (isShared) rejectedRuns.push(candidate.seed);
    return !isShared;
  });
  if (failure === null) return { found: null, rejectedRuns };
  const { runs, cpuSeconds, seed, signature, sentence } = failure;
  return { found: { runs, cpuSeconds, run: seed, signature, sentence }, rejectedRuns };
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
  const { seeds, inconclusive, errors, divergences, buckets } = await fuzz(fixed, profile, runs);
  const failures = buckets.map((bucket) => ({
    signature: bucket.signature,
    count: bucket.count,
    run: bucket.seed,
    sentence: bucket.sentence,
    explanation: bug.otherFailures.find((other) => matches(other, bucket))?.explanation ?? null,
  }));
  return { runs: seeds, inconclusive, errors, divergences, failures };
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
