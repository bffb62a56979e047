// This does not use log-update, because redrawing a few lines does not justify its six
// dependencies.
import {
  listBuckets,
  listGoals,
  listMissedGoals,
  type CampaignProgress,
  type Tally,
} from '../../search/index.ts';
import { formatCount, formatDuration } from '../text/format.ts';

const BAR = 14;
const MAX_KINDS = 6;

/** Formats the progress of a campaign as one line, for logs. */
export function formatProgressLine({
  tally,
  done,
  total,
  elapsedMs,
  workers,
  remainingMs,
}: CampaignProgress): string {
  const fraction = total === Infinity ? '' : ` / ${total}`;
  const kinds = Object.keys(tally.buckets).length;
  const failures =
    kinds === 0
      ? '0 failures'
      : `${formatCount(kinds, 'distinct failure')} in ${formatCount(tally.failed, 'run')}`;
  return (
    `${(elapsedMs / 1_000).toFixed(0)} s   ${done}${fraction} ${nameWorkUnits(tally)}   ${formatRate(done, elapsedMs)}/s   ` +
    `${workers} ${workers === 1 ? 'worker' : 'workers'}   ${failures}   ${tally.inconclusive} inconclusive${formatRemaining(remainingMs)}`
  );
}

/** The systematic search of a protocol numbers batches of runs. */
export function nameWorkUnits({ smallRuns = {} }: Tally): string {
  return Object.values(smallRuns).some(({ titles }) => titles.length > 0) ? 'batches' : 'seeds';
}

function formatRemaining(ms: number | undefined): string {
  return ms === undefined ? '' : `   about ${formatElapsed(ms)} left`;
}

/**
 * Formats the six-line progress display for a terminal. The time since the last new behaviour helps
 * the user decide whether to continue.
 */
export function formatProgressDisplay(progress: CampaignProgress): string[] {
  const { tally, done, total, elapsedMs, workers, subjects, timeMs, sinceNewMs } = progress;
  const seconds = elapsedMs / 1_000;
  const fraction = timeMs !== null ? elapsedMs / timeMs : total === Infinity ? 0 : done / total;
  const names = subjects.map(({ document }) => document.name);
  const title = names.length === 1 ? names[0]! : `${names.length} scenarios`;
  const left = formatRemaining(progress.remainingMs);
  const of = timeMs !== null ? ` / ${formatElapsed(timeMs)}` : '';
  return [
    `fuzz ${title}  ${formatBar(fraction)}  ${formatElapsed(elapsedMs)}${of}   ${done}${total === Infinity ? '' : ` / ${total}`} ${nameWorkUnits(tally)}   ${formatRate(done, elapsedMs)}/s   ${workers} ${workers === 1 ? 'worker' : 'workers'}${left}`,
    `  virtual  ${formatDuration(tally.virtualUs)} (${abbreviate(tally.virtualUs / 1_000 / elapsedMs)}x real)   events ${abbreviate(tally.events)} (${abbreviate(tally.events / seconds)}/s)   ${operations(progress)}`,
    `  faults   ${faults(progress)}`,
    `  ${formatGoals(progress)}   last new behaviour ${formatElapsed(sinceNewMs)} ago`,
    `  failures ${formatFailures(progress)}`,
    `  inconclusive ${tally.inconclusive}   non-deterministic ${tally.divergenceCount}   not checked ${tally.errorCount}`,
  ];
}

function formatBar(fraction: number): string {
  const full = Math.min(BAR, Math.max(0, Math.floor(fraction * BAR)));
  return '#'.repeat(full) + '.'.repeat(BAR - full);
}

function operations({ tally }: CampaignProgress): string {
  const sum = { ok: 0, fail: 0, info: 0 };
  for (const { ok, fail, info } of Object.values(tally.operations)) {
    sum.ok += ok;
    sum.fail += fail;
    sum.info += info;
  }
  return `operations ${abbreviate(sum.ok)} ok, ${abbreviate(sum.fail)} fail, ${abbreviate(sum.info)} unknown`;
}

function faults({ tally }: CampaignProgress): string {
  const kinds = Object.entries(tally.faults).sort(([, a], [, b]) => b.bit - a.bit);
  if (kinds.length === 0) return 'none';
  const never = kinds.filter(([, { bit }]) => bit === 0).map(([kind]) => kind);
  const shown = kinds
    .filter(([, { bit }]) => bit > 0)
    .slice(0, MAX_KINDS)
    .map(([kind, { bit }]) => `${kind} ${abbreviate(bit)}`);
  const more = kinds.length - never.length - shown.length;
  return [
    ...shown,
    ...(more > 0 ? [`${more} more kinds`] : []),
    ...(never.length > 0 ? [`never had an effect: ${never.join(', ')}`] : []),
  ].join(', ');
}

function formatGoals({ tally, subjects }: CampaignProgress): string {
  const missed = listMissedGoals({ tally, subjects });
  if (missed.length > 0) return `${missed.length} coverage goals missed (${missed[0]!})`;
  // An optional goal, or one that no run could reach, is neither missed nor reached.
  const goals = listGoals(tally);
  const reached = goals.filter(({ runs }) => runs > 0).length;
  return reached === goals.length
    ? 'every coverage goal reached'
    : `${reached} of ${goals.length} coverage goals reached`;
}

function formatFailures({ tally }: CampaignProgress): string {
  const buckets = listBuckets(tally);
  if (buckets.length === 0) return 'none';
  const shown = buckets
    .slice(0, 2)
    .map(({ signature, count, seed }) => `${signature} (${count}x, shortest seed ${seed})`);
  return `${buckets.length} distinct in ${tally.failed} runs   ${shown.join('   ')}`;
}

function formatRate(done: number, elapsedMs: number): string {
  return (done / (elapsedMs / 1_000)).toFixed(1);
}

/** Formats a duration as `42s`, `6m12s` or `3h05m`. */
function formatElapsed(ms: number): string {
  const seconds = Math.floor(ms / 1_000);
  const two = (value: number): string => String(value).padStart(2, '0');
  if (seconds < 60) return `${seconds}s`;
  if (seconds < 3_600) return `${Math.floor(seconds / 60)}m${two(seconds % 60)}s`;
  return `${Math.floor(seconds / 3_600)}h${two(Math.floor(seconds / 60) % 60)}m`;
}

/** Abbreviates a count as `412 k` or `1.9 G`. */
function abbreviate(value: number): string {
  if (value < 1_000) return String(Math.round(value));
  const units = ['k', 'M', 'G', 'T'];
  let [left, unit] = [value, -1];
  while (left >= 1_000 && unit < units.length - 1) [left, unit] = [left / 1_000, unit + 1];
  return `${left < 10 ? left.toFixed(1) : Math.round(left)} ${units[unit]!}`;
}
