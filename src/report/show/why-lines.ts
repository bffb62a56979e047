import { Kind, type FaultBegun, type Message } from '../../sim/index.ts';
import { describeStartedFault } from '../text/describe-fault.ts';
import { describeRow } from '../text/describe-row.ts';
import { wrapStrictly, formatCount, paint, visible } from '../text/format.ts';
import { collectSpans } from '../trace/fault-spans.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import { findMainViolation, findViolationRow } from '../trace/violation-row.ts';
import type { CausalChain, CausalStep } from '../trace/causal-chain.ts';
import { isTransportDetail } from '../text/transport-detail.ts';
import { createRowContext } from './row-context.ts';
import type { ShowOptions } from './show-lines.ts';
import { formatFailureName } from '../text/verdict-text.ts';

/**
 * The longest repeating sequence to look for. A worker's loop from one job to the next is shorter.
 */
const MAX_PERIOD = 24;
/** Folding fewer items than this saves too little. */
const MIN_REPEATED_ITEMS = 4;

const ENDS: Readonly<Record<CausalChain['end'], string>> = {
  fault: 'an injected fault',
  operation: 'a client operation',
  loss: 'a random message loss in the network',
  scenario: 'the beginning of the scenario',
};

const MIN_TEXT_WIDTH = 24;

/**
 * Formats a causal chain, most recent step first, with each server's state and the faults that
 * started on these nodes in the meantime. A repeating sequence of steps is shown once.
 */
export function* formatCausalChain(
  run: RecordedRun,
  why: CausalChain,
  options: ShowOptions,
): Generator<string> {
  const { style, width, whole } = options;
  const context = createRowContext(run, collectSpans(run), whole);
  const { trace } = run.result;
  const line = (event: number, timeUs: number, description: string, after = ''): string[] => {
    const time = (timeUs / 1_000_000).toFixed(6).padStart(9);
    const label = `${String(event).padStart(7)}  ${time} s  `;
    const parts = wrapStrictly(
      visible(description) + after,
      Math.max(MIN_TEXT_WIDTH, width - label.length),
    );
    return parts.map((part, index) => (index === 0 ? label : ' '.repeat(label.length)) + part);
  };
  const steps = whole
    ? why.steps
    : why.steps.filter(({ row }, index) => index === 0 || !isTransportDetail(trace.row(row)));
  const repeats = whole ? new Set<number>() : findRepeats(listStepKeys(run, steps));
  const meanwhile = [...why.meanwhile];
  let left = 0;
  const formatOmitted = (): string[] => {
    const text = `${' '.repeat(22)}   (${formatCount(left, 'similar step')} omitted)`;
    return left === 0 ? [] : [text];
  };
  for (const [index, step] of steps.entries()) {
    const row = trace.row(step.row);
    while (meanwhile.length > 0 && meanwhile.at(-1)!.startEvent >= row.event) {
      const { fault, targets, startEvent, startUs } = meanwhile.pop()!;
      yield* formatOmitted();
      left = 0;
      yield* line(startEvent, startUs, `meanwhile: ${describeStartedFault({ fault, targets })}`);
    }
    if (repeats.has(index)) {
      left += 1;
      continue;
    }
    yield* formatOmitted();
    left = 0;
    const state = row.kind === Kind.DROP ? null : run.states.at(row.node, row.event);
    const description = describeRow(row, run.names, context).trim();
    const after = state === null ? '' : `   [${visible(state.text)}]`;
    yield* line(row.event, row.timeUs, formatStepPrefix(step, style.ascii) + description, after);
    if (step.how === 'silence')
      yield `${' '.repeat(22)}   (one of ${formatCount(step.lost, 'message')} to or from this node that ${step.lost === 1 ? 'was' : 'were'} dropped while it waited)`;
  }
  yield* formatOmitted();
  yield `The chain starts at ${ENDS[why.end]}.`;
  if (why.end === 'fault' && why.steps[0]!.row === findViolationRow(run)) {
    const { fault } = trace.row(why.steps.at(-1)!.row).payload as FaultBegun;
    yield `This does not prove that the fault caused the violation: check with replay --without ${visible(fault.id)}.`;
  }
  if (meanwhile.length === 0) return;
  yield 'Earlier faults that were still active on these nodes:';
  for (const { fault, targets, startEvent, endEvent } of meanwhile)
    yield `  events ${startEvent} to ${endEvent ?? 'the end'}  ${visible(describeStartedFault({ fault, targets }))}`;
}

/** Returns the violation as a heading, if the chain explains it. */
export function formatViolationHeading(
  run: RecordedRun,
  why: CausalChain,
  { style }: ShowOptions,
): string[] {
  const property = findMainViolation(run.result.properties);
  if (property === undefined || why.steps[0]!.row !== findViolationRow(run)) return [];
  return [
    paint(
      style,
      'bold',
      visible(`${formatFailureName(property.name, property)}: ${property.sentence}`),
    ),
  ];
}

/** Returns a key for each step. Steps with equal keys count as repeats. */
function listStepKeys({ result: { trace } }: RecordedRun, steps: readonly CausalStep[]): string[] {
  return steps.map(({ row, how }) => {
    const { kind, node, peer, payload } = trace.row(row);
    const what = typeof payload === 'string' ? payload : (payload as Message | null)?.type;
    return `${how} ${kind} ${node} ${peer} ${what ?? ''}`;
  });
}

function formatStepPrefix({ how }: CausalStep, ascii: boolean): string {
  const arrow = ascii ? '<-' : '←';
  switch (how) {
    case 'start':
      return '';
    case 'cause':
      return `${arrow} because `;
    case 'silence':
      return `${arrow} after waiting for `;
    case 'fault':
      return `${arrow} caused by `;
  }
}

/**
 * Returns the indexes of the items that repeat the sequence just before them. The first occurrence
 * is not included.
 */
export function findRepeats(list: readonly string[]): Set<number> {
  const indexes = new Set<number>();
  for (let from = 0; from < list.length;) {
    const { length, again: repeats } = findRepeatAt(list, from);
    const end = from + length * (repeats + 1);
    for (let index = from + length; index < end; index += 1) indexes.add(index);
    from = end;
  }
  return indexes;
}

/** Finds the shortest sequence at `from` that repeats immediately, and the number of repeats. */
function findRepeatAt(list: readonly string[], from: number): { length: number; again: number } {
  for (let length = 1; length <= MAX_PERIOD; length += 1) {
    let same = 0;
    while (from + length + same < list.length && list[from + same] === list[from + length + same])
      same += 1;
    const repeats = Math.floor(same / length);
    if (repeats * length >= MIN_REPEATED_ITEMS) return { length, again: repeats };
  }
  return { length: 1, again: 0 };
}
