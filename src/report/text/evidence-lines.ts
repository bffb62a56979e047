import { askedOperations } from '../../scenario/checks/asked-operations.ts';
import {
  formatRequestCounts,
  summarizeServices,
} from '../../scenario/checks/services/service-summary.ts';
import { ANSWERED } from '../../scenario/checks/services/service-watch.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import { clip, counted, grouped, textWidth, visible, wrapBeside, type Style } from './format.ts';
import { displayName } from '../../util/aliases.ts';

const WIDTH = 100;
/** With more faults than this, they are counted by kind instead of named. */
const MOST_NAMED = 3;

/**
 * Lists the evidence that a passing run tested something: successful operations, responses,
 * effective faults and satisfied `require:` conditions.
 */
export function evidence(result: RunResult): string[] {
  return evidenceWith(result, result.world.required.found());
}

function evidenceWith(result: RunResult, found: readonly string[]): string[] {
  const required = requiredText(result, found);
  return [workText(result), answersText(result), faultText(result), required].filter(
    (text) => text !== '',
  );
}

/**
 * Formats {@link listEvidence} for a terminal. Required events are left out, because the key events
 * list them.
 */
export function evidenceLines(result: RunResult, style: Style, verbose: boolean): string[] {
  const [work = '', ...rest] = evidenceWith(result, result.world.required.foundStates());
  const width = textWidth(style, WIDTH);
  const lines: string[] = [];
  let line = work;
  for (const text of rest)
    if (line.length + text.length + 6 > width) {
      lines.push(line);
      line = text;
    } else line += `; ${text}`;
  lines.push(line);
  return lines
    .filter((text) => text !== '')
    .flatMap((text) =>
      verbose || style.width !== undefined
        ? wrapBeside('    ', visible(text), verbose && style.width === undefined ? Infinity : width)
        : [`    ${clip(visible(text), width - 4, style)}`],
    );
}

/** Returns, for example, `41 of 43 operations succeeded (20 read, 21 write), 12 during faults`. */
function workText({ history, scenario, operations }: RunResult): string {
  const asked = [...askedOperations(history, scenario.durationUs)];
  const sum = (of: 'asked' | 'done'): number => asked.reduce((all, [, one]) => all + one[of], 0);
  if (sum('asked') === 0) return '';
  const done = asked
    .filter(([, one]) => one.done > 0)
    .map(([f, one]) => `${grouped(one.done)} ${f}`);
  const underFaults = [...operations.values()].reduce((all, one) => all + one.okDuringFaults, 0);
  const each = done.length === 0 ? '' : ` (${done.join(', ')})`;
  const during = underFaults === 0 ? '' : `, ${underFaults} during faults`;
  return `${grouped(sum('done'))} of ${counted(sum('asked'), 'operation')} succeeded${each}${during}`;
}

/**
 * Returns, for example, `31 responses (2xx: 28, 5xx: 3)`. It is empty for a run without services.
 */
function answersText({ figures, world }: RunResult): string {
  const summary = summarizeServices(world.simulation);
  const figure = figures.find(({ name }) => name === ANSWERED);
  if (summary === null) return '';
  const counts = formatRequestCounts(summary);
  const responses = Object.values(summary.responses).reduce((sum, count) => sum + count, 0);
  // The metric also covers protocols other than HTTP.
  const answered = responses > 0 ? responses : (figure?.value ?? 0);
  if (answered > 0) return `${counted(answered, 'response')}${counts === '' ? '' : ` (${counts})`}`;
  if (counts !== '') return `no responses (${counts})`;
  if (figure === undefined) return '';
  return 'no responses: `splitbrain show last --timeline` shows the logs of the services';
}

/** Formats the response counts of a run that did not pass. */
export function formatResponseLines(result: RunResult, style: Style): string[] {
  const summary = summarizeServices(result.world.simulation);
  if (summary === null || formatRequestCounts(summary) === '') return [];
  return wrapBeside('    ', answersText(result), textWidth(style, WIDTH));
}

/** Returns, for example, `1 of 2 faults had an effect: cut (isolate n2)`. */
function faultText({ faults }: RunResult): string {
  const bit = faults.filter(({ effect }) => effect > 0);
  if (faults.length === 0) return '';
  if (bit.length === 0) return `${counted(faults.length, 'fault')} had no effect`;
  const kinds = new Map<string, number>();
  for (const { kind } of bit) kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
  const told =
    bit.length <= MOST_NAMED
      ? bit.map(({ id, kind, targets }) => `${id} (${[displayName(kind), ...targets].join(' ')})`)
      : [...kinds].map(([kind, count]) => `${count} ${displayName(kind)}`);
  const of = bit.length === faults.length ? '' : `${bit.length} of `;
  return `${of}${counted(faults.length, 'fault')} had an effect: ${told.join(', ')}`;
}

function requiredText({ scenario, operations }: RunResult, required: readonly string[]): string {
  const served = scenario.requireOkDuringFaults.map(
    (f) => `${operations.get(f)?.okDuringFaults ?? 0} ${f} during faults`,
  );
  const found = [...served, ...required];
  return found.length === 0 ? '' : `as required: ${found.join(', ')}`;
}
