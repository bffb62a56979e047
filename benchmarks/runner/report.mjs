// Sums up and formats the results.
import { MAX_DIAGRAM_LINES } from './explanation.mjs';

function median(values) {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[Math.floor((sorted.length - 1) / 2)] + sorted[Math.floor(sorted.length / 2)]) / 2;
}

/** Sums up the results of one profile. A median of null means never. */
export function summarize(profile, results) {
  const cpuSeconds = median(results.map(({ found }) => found?.cpuSeconds ?? Infinity));
  const failures = results.flatMap(({ fixed }) => fixed?.failures ?? []);
  const explanations = results.flatMap(({ explanation }) => explanation ?? []);
  const decisive = explanations.filter(({ hasDecisiveCall }) => hasDecisiveCall);
  return {
    profile,
    bugs: results.length,
    found: results.filter(({ found }) => found).length,
    medianCpuSeconds: Number.isFinite(cpuSeconds) ? cpuSeconds : null,
    withDecisiveCall: decisive.length,
    explained: decisive.filter(({ diagramLines }) => diagramLines <= MAX_DIAGRAM_LINES).length,
    staleRuns: explanations.filter(({ isStale }) => isStale).length,
    fixedBuckets: failures.length,
    untracedBuckets: failures.filter(({ explanation }) => explanation === null).length,
  };
}

const count = (number, noun) => `${number} ${noun}${number === 1 ? '' : 's'}`;

function formatFixed(fixed) {
  if (fixed === null) return 'not run';
  const remarks = ['inconclusive', 'errors', 'divergences']
    .filter((key) => fixed[key] > 0)
    .map((key) => `, ${key}: ${fixed[key]}`);
  return `${count(fixed.failures.length, 'failure bucket')} in ${count(fixed.runs, 'run')}${remarks.join('')}`;
}

function formatExplanation({ isStale, hasDecisiveCall, diagramLines }) {
  if (isStale) return 'not measured, because the run no longer shows the symptom';
  return `decisive call ${hasDecisiveCall ? 'shown' : 'missing'}, ${count(diagramLines, 'line')} of diagram`;
}

export function formatResult({ bug, profile, found, explanation, rejectedRuns, fixed, error }) {
  const title = `${bug.padEnd(26)} ${profile.padEnd(8)}`;
  if (error !== undefined) return `${title} error: ${error}`;
  const outcome =
    found === null
      ? 'not found'
      : `${count(found.runs, 'run')}, ${found.cpuSeconds.toFixed(1)} s CPU (run ${found.run})`;
  const lines = [`${title} ${outcome.padEnd(34)} fixed version: ${formatFixed(fixed)}`];
  if (explanation) lines.push(`    explanation: ${formatExplanation(explanation)}`);
  if (rejectedRuns.length > 0)
    lines.push(
      `    not counted, because the fixed version fails alike: ${rejectedRuns.join(', ')}`,
    );
  for (const failure of fixed?.failures ?? [])
    lines.push(
      `    fixed version: ${failure.signature} (${count(failure.count, 'run')}, such as ${failure.run})`,
      failure.explanation === null
        ? `      untraced: ${failure.sentence}`
        : `      traced: ${failure.explanation}`,
    );
  return lines.join('\n');
}

export function formatExplanationSummary({
  profile,
  found,
  withDecisiveCall,
  explained,
  staleRuns,
}) {
  const share = Math.round((100 * explained) / found);
  const stale = staleRuns === 0 ? '' : `; ${count(staleRuns, 'run')} no longer showed the symptom`;
  return `${profile}: ${explained} of ${count(found, 'explanation')} (${share}%) had the decisive call in at most ${MAX_DIAGRAM_LINES} lines of diagram, and ${withDecisiveCall} at any length${stale}`;
}

export function formatSummary(
  { profile, bugs, found, medianCpuSeconds, fixedBuckets, untracedBuckets },
  { runs, fixedRuns },
) {
  const share = Math.round((100 * found) / bugs);
  const time = medianCpuSeconds === null ? 'never' : `${medianCpuSeconds.toFixed(1)} s`;
  const fixed =
    fixedRuns === 0
      ? ''
      : `; ${count(fixedBuckets, 'failure bucket')} on fixed versions, ${untracedBuckets} untraced`;
  return `${profile}: found ${found} of ${bugs} (${share}%) within ${count(runs, 'run')}; median CPU time to a bug: ${time}${fixed}`;
}
