// Sums up and formats the results.

function median(values) {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[Math.floor((sorted.length - 1) / 2)] + sorted[Math.floor(sorted.length / 2)]) / 2;
}

/** Sums up the results of one profile. A median of null means never. */
export function summarize(profile, results) {
  const cpuSeconds = median(results.map(({ found }) => found?.cpuSeconds ?? Infinity));
  const failures = results.flatMap(({ fixed }) => fixed?.failures ?? []);
  return {
    profile,
    bugs: results.length,
    found: results.filter(({ found }) => found).length,
    medianCpuSeconds: Number.isFinite(cpuSeconds) ? cpuSeconds : null,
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

export function formatResult({ bug, profile, found, rejectedRuns, fixed, error }) {
  const title = `${bug.padEnd(26)} ${profile.padEnd(8)}`;
  if (error !== undefined) return `${title} error: ${error}`;
  const outcome =
    found === null
      ? 'not found'
      : `${count(found.runs, 'run')}, ${found.cpuSeconds.toFixed(1)} s CPU (run ${found.run})`;
  const lines = [`${title} ${outcome.padEnd(34)} fixed version: ${formatFixed(fixed)}`];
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
