import type { Message } from '../../sim/engine/env.ts';
import * as Kind from '../../sim/engine/event-kind.ts';
import type { FaultBegun } from '../../sim/faults/fault.ts';
import { describeFaultBegun } from '../text/describe-fault.ts';
import { describeRow } from '../text/describe-row.ts';
import { clip, counted, paint, visible } from '../text/format.ts';
import { spansOf } from '../trace/fault-spans.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import { tellingProperty, violationRow } from '../trace/violation-row.ts';
import type { Why, WhyStep } from '../trace/why.ts';
import { isPlumbing } from '../text/plumbing.ts';
import { measureWidth } from '../../util/text/table.ts';
import { comingAgain } from './coming-again.ts';
import { rowContext } from './row-context.ts';
import type { ShowOptions } from './show-lines.ts';
import { formatFailureName } from '../text/verdict-text.ts';

const ENDS: Readonly<Record<Why['end'], string>> = {
  fault: 'an injected fault',
  operation: 'a client operation',
  loss: 'a random message loss in the network',
  scenario: 'the beginning of the scenario',
};

/** A server state is omitted if fewer columns than this remain for it. */
const SHORTEST_STATE = 24;

/**
 * Formats a causal chain, most recent step first, with each server's state and the faults that
 * started on these nodes in the meantime. A repeating sequence of steps is shown once.
 */
export function* whyLines(run: RecordedRun, why: Why, options: ShowOptions): Generator<string> {
  const { style, width, whole } = options;
  const context = rowContext(run, spansOf(run), whole);
  const { trace } = run.result;
  const line = (event: number, timeUs: number, words: string, after = ''): string => {
    const time = (timeUs / 1_000_000).toFixed(6).padStart(9);
    const text = `${String(event).padStart(7)}  ${time} s  ${visible(words)}`;
    const room = width - measureWidth(text);
    const state = room < SHORTEST_STATE ? '' : clip(after, room, style);
    return clip(text, width, style) + paint(style, 'dim', state);
  };
  const steps = whole
    ? why.steps
    : why.steps.filter(({ row }, index) => index === 0 || !isPlumbing(trace.row(row)));
  const again = whole ? new Set<number>() : comingAgain(likeness(run, steps));
  const meanwhile = [...why.meanwhile];
  let left = 0;
  const leftOut = (): string[] => {
    const text = `${' '.repeat(22)}   (${counted(left, 'similar step')} omitted)`;
    return left === 0 ? [] : [text];
  };
  for (const [index, step] of steps.entries()) {
    const row = trace.row(step.row);
    while (meanwhile.length > 0 && meanwhile.at(-1)!.startEvent >= row.event) {
      const { fault, targets, startEvent, startUs } = meanwhile.pop()!;
      yield* leftOut();
      left = 0;
      yield line(startEvent, startUs, `meanwhile: ${describeFaultBegun({ fault, targets })}`);
    }
    if (again.has(index)) {
      left += 1;
      continue;
    }
    yield* leftOut();
    left = 0;
    const state = row.kind === Kind.DROP ? null : run.states.at(row.node, row.event);
    const words = describeRow(row, run.names, context).trim();
    const after = state === null ? '' : `   [${visible(state.text)}]`;
    yield line(row.event, row.timeUs, leadOf(step, style.ascii) + words, after);
    if (step.how === 'silence')
      yield `${' '.repeat(22)}   (one of ${counted(step.lost, 'message')} to or from this node that ${step.lost === 1 ? 'was' : 'were'} dropped while it waited)`;
  }
  yield* leftOut();
  yield `The chain starts at ${ENDS[why.end]}.`;
  if (why.end === 'fault' && why.steps[0]!.row === violationRow(run)) {
    const { fault } = trace.row(why.steps.at(-1)!.row).payload as FaultBegun;
    yield `This does not prove that the fault caused the violation: check with replay --without ${visible(fault.id)}.`;
  }
  if (meanwhile.length === 0) return;
  yield 'Earlier faults that were still active on these nodes:';
  for (const { fault, targets, startEvent, endEvent } of meanwhile)
    yield `  events ${startEvent} to ${endEvent ?? 'the end'}  ${visible(describeFaultBegun({ fault, targets }))}`;
}

/** Returns the violation as a heading, if the chain explains it. */
export function violatedLines(run: RecordedRun, why: Why, { style }: ShowOptions): string[] {
  const property = tellingProperty(run.result.properties);
  if (property === undefined || why.steps[0]!.row !== violationRow(run)) return [];
  return [
    paint(
      style,
      'bold',
      visible(`${formatFailureName(property.name, property.sentence)}: ${property.sentence}`),
    ),
  ];
}

/** Returns a key for each step. Steps with equal keys count as repeats. */
function likeness({ result: { trace } }: RecordedRun, steps: readonly WhyStep[]): string[] {
  return steps.map(({ row, how }) => {
    const { kind, node, peer, payload } = trace.row(row);
    const what = typeof payload === 'string' ? payload : (payload as Message | null)?.type;
    return `${how} ${kind} ${node} ${peer} ${what ?? ''}`;
  });
}

function leadOf({ how }: WhyStep, ascii: boolean): string {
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
