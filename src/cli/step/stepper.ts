// Overview: The time-travel debugger of `replay --step`. `commands.ts` parses commands, and
// `session.ts` connects them to the terminal or a pipe.

import {
  Causes,
  collectSpans,
  describeFault,
  describeRow,
  isOurs,
  diffRuns,
  findOperationRows,
  findPositionRow,
  findViolationRow,
  formatCausalChain,
  formatEvent,
  formatNumber,
  formatVerdict,
  recordRun,
  traceCausalChain,
  visible,
  type RecordedRun,
  type ShowOptions,
} from '../../report/index.ts';
import { Kind } from '../../sim/index.ts';
import { omitFaults } from '../runs/schedule-without.ts';
import { inspectNode } from './inspect-node.ts';
import { flatten, diffStates } from './state-diff.ts';

const MAX_CHANGES = 40;

/** A debugger command could not be executed. */
export class StepError extends Error {
  override readonly name = 'StepError';
}

/**
 * The debugger's core: it tracks a position in a recorded run and returns each command's output as
 * lines.
 */
export class Stepper {
  #run: RecordedRun;
  #event = 0;
  #causes: Causes;
  /** The run and position before each what-if, for `undo`. */
  readonly #undoStack: { readonly run: RecordedRun; readonly event: number }[] = [];
  readonly #options: ShowOptions;

  constructor(run: RecordedRun, options: ShowOptions) {
    this.#run = run;
    this.#causes = new Causes(run);
    this.#options = options;
  }

  /** The current event, or 0 before the first one. */
  get event(): number {
    return this.#event;
  }

  /** Formats the position, such as `event 12 of 887, 0.163 s`. */
  formatPosition(): string {
    const { result } = this.#run;
    const row = this.#event === 0 ? null : result.trace.row(result.trace.firstRowOf(this.#event));
    const time = ((row?.timeUs ?? 0) / 1_000_000).toFixed(6);
    const without =
      this.#undoStack.length === 0 ? '' : `   (what-if, depth ${this.#undoStack.length})`;
    return `event ${formatNumber(this.#event)} of ${formatNumber(result.events)}, ${time} s${without}`;
  }

  *step(count: number): Generator<string> {
    const { events } = this.#run.result;
    if (this.#event === events) throw new StepError(`the run ends at event ${events}`);
    const last = Math.min(events, this.#event + count);
    while (this.#event < last) {
      this.#event += 1;
      yield* this.show();
    }
  }

  *back(count: number): Generator<string> {
    if (this.#event === 0) throw new StepError('already at the start of the run');
    this.#event = Math.max(0, this.#event - count);
    yield* this.show();
  }

  /** Renders the current event. */
  *show(): Generator<string> {
    if (this.#event > 0) yield* formatEvent(this.#run, this.#event, this.#options);
    else yield 'before the first event';
  }

  *goto(place: string): Generator<string> {
    const { trace } = this.#run.result;
    this.#event = place === '0' ? 0 : trace.row(findPositionRow(this.#run, place)).event;
    yield* this.show();
  }

  /** Moves to the next event that starts or ends a fault. */
  fault(): Generator<string> {
    return this.#next('fault', ({ kind }) => kind === Kind.FAULT_START || kind === Kind.FAULT_END);
  }

  /** Moves to the node's next event. */
  node(name: string): Generator<string> {
    const node = this.#findNode(name);
    return this.#next(
      `event of ${name}`,
      (row) => row.node === node && row.kind < Kind.FIRST_INNER_KIND,
    );
  }

  /** Moves to the next role change of the named server, or of any server. */
  *state(name: string | undefined): Generator<string> {
    const { names, states } = this.#run;
    const nodes = name === undefined ? names.keys() : [this.#findNode(name)];
    const next = [...nodes].flatMap((node) =>
      states
        .changesOf(node)
        .filter(({ state }, index, changes) => state.role !== changes[index - 1]?.state.role)
        .filter(({ event }) => event > this.#event)
        .map(({ event }) => event)
        .slice(0, 1),
    );
    if (next.length === 0) throw new StepError('no role changes after this event');
    this.#event = Math.min(...next);
    yield* this.show();
  }

  /**
   * Moves to the next event in which a message of the operation is sent, received or lost, or the
   * operation ends.
   */
  operation(text: string): Generator<string> {
    const { history } = this.#run.result;
    const number = Number(/^#?(\d+)$/.exec(text)?.[1] ?? NaN);
    if (!(number < history.length))
      throw new StepError(
        `"${text}": expected an operation of this run, ${history.length === 0 ? 'but it has none' : `#0 to #${history.length - 1}`}`,
      );
    return this.#next(
      `event of operation #${number}`,
      (_, index) => this.#causes.findOperation(index) === number,
    );
  }

  *violation(): Generator<string> {
    const row = findViolationRow(this.#run);
    if (row < 0) throw new StepError('this run has no violation at a specific event');
    const { event } = this.#run.result.trace.row(row);
    if (event <= this.#event) yield `(going back to the violation at event ${event})`;
    this.#event = event;
    yield* this.show();
  }

  *#next(
    what: string,
    wanted: (row: { kind: number; node: number }, index: number) => boolean,
  ): Generator<string> {
    const { trace } = this.#run.result;
    for (let index = trace.firstRowOf(this.#event + 1); index < trace.keptRows(); index += 1) {
      const row = trace.row(index);
      if (!wanted(row, index)) continue;
      this.#event = row.event;
      yield* this.show();
      return;
    }
    throw new StepError(`no ${what} after event ${this.#event}`);
  }

  /**
   * Renders a node's summary line and what the event changed, or its whole state if `full` is set.
   */
  *inspect(name: string | undefined, full: boolean): Generator<string> {
    if (this.#event === 0) throw new StepError('no event has run yet: use step first');
    const node = name === undefined ? this.#getCurrentNode() : this.#findNode(name);
    const { names, states } = this.#run;
    const { before, after, status } = inspectNode(this.#run, node, this.#event);
    const line = states.at(node, this.#event)?.text;
    yield `${names[node]!} (${status})${line === undefined ? '' : `: ${visible(line)}`}`;
    const lines = full
      ? [...flatten(after)].map(([path, value]) => `  ${path}: ${value}`)
      : diffStates(before, after).map((text) => `  ${text}`);
    if (lines.length === 0)
      yield '  (this event did not change the node; `inspect NODE full` shows its state)';
    const shown = full ? lines : lines.slice(0, MAX_CHANGES);
    for (const text of shown) yield visible(text);
    if (shown.length < lines.length)
      yield `  (and ${formatNumber(lines.length - shown.length)} more; \`inspect NODE full\` shows the whole state)`;
  }

  #getCurrentNode(): number {
    const { trace } = this.#run.result;
    const { node } = trace.row(trace.firstRowOf(this.#event));
    if (node < 0) throw new StepError('this event does not belong to a node: pass a node name');
    return node;
  }

  *why(place: string | undefined): Generator<string> {
    const { trace } = this.#run.result;
    if (this.#event === 0 && place === undefined)
      throw new StepError('no event has run yet: use step first');
    const row =
      place === undefined ? trace.firstRowOf(this.#event) : findPositionRow(this.#run, place);
    yield* formatCausalChain(this.#run, traceCausalChain(this.#run, row), this.#options);
  }

  *around(count: number): Generator<string> {
    const { events } = this.#run.result;
    for (
      let event = Math.max(1, this.#event - count);
      event <= Math.min(events, this.#event + count);
      event += 1
    )
      yield* formatEvent(this.#run, event, this.#options);
  }

  *faults(): Generator<string> {
    const spans = collectSpans(this.#run).faults;
    for (const fault of this.#run.result.schedule) {
      const span = spans.find((one) => one.fault.id === fault.id);
      const when =
        span === undefined
          ? 'never started'
          : `events ${span.startEvent} to ${span.endEvent ?? 'the end'} [${span.targets.join(' ')}]`;
      yield `  ${visible(describeFault(fault))}   ${when}`;
    }
    if (this.#run.result.schedule.length === 0) yield '  none';
  }

  *operations(): Generator<string> {
    const { trace } = this.#run.result;
    for (const [index, { invokeRow, completeRow }] of findOperationRows(trace).entries()) {
      const [invoked, completed] = [invokeRow, completeRow].map((row) =>
        row < 0 ? null : trace.row(row),
      );
      const description = describeRow(completed ?? invoked!, this.#run.names).trim();
      const until = completed === null || completed === undefined ? '...' : String(completed.event);
      yield `  #${index}  events ${invoked!.event} to ${until}  ${visible(description)}`;
    }
  }

  /**
   * Switches to the run without these faults. The position stays if the runs match up to it, and
   * otherwise moves to where they diverge.
   */
  *whatIf(without: readonly string[]): Generator<string> {
    if (without.length === 0)
      throw new StepError(
        `expected a fault ID. The faults of this run are: ${this.#run.result.schedule.map(({ id }) => id).join(', ') || 'none'}`,
      );
    const { scenario, seed, schedule } = this.#run.result;
    const other = recordRun(scenario, {
      seed,
      schedule: omitFaults(schedule, without, 'what-if'),
    });
    const diff = diffRuns(this.#run, other);
    if (diff === null) {
      yield `The run without ${without.join(', ')} is identical to this one.`;
      return;
    }
    const { equalEvents, first, firstActing, verdicts } = diff;
    this.#undoStack.push({ run: this.#run, event: this.#event });
    const stays = this.#event <= equalEvents;
    yield `Without ${without.join(', ')}, the run is the same up to event ${formatNumber(equalEvents)}. Then:`;
    const difference = firstActing ?? first;
    yield `  before: ${this.#describeRow(this.#run, difference.a)}`;
    yield `  now:    ${this.#describeRow(other, difference.b)}`;
    for (const { property, a, b } of verdicts)
      yield `  ${property}: ${formatVerdict(a)} before, ${formatVerdict(b)} now`;
    if (!stays) this.#event = Math.min(equalEvents + 1, other.result.events);
    yield stays
      ? 'You are at the same event in the new run (`undo` goes back):'
      : 'The new run diverges before your position, so you are now at the divergence (`undo` goes back):';
    this.#enter(other);
    yield* this.show();
  }

  #describeRow({ result, names }: RecordedRun, index: number): string {
    if (index < 0) return 'the run had ended';
    const row = result.trace.row(index);
    return `event ${row.event}  ${visible(describeRow(row, names, { namesNodes: isOurs(result.scenario) }).trim())}`;
  }

  /** Returns to the run before the last what-if. */
  *undo(): Generator<string> {
    const last = this.#undoStack.pop();
    if (last === undefined) throw new StepError('there is no what-if to undo');
    this.#event = last.event;
    this.#enter(last.run);
    yield* this.show();
  }

  #enter(run: RecordedRun): void {
    this.#run = run;
    this.#causes = new Causes(run);
  }

  #findNode(name: string): number {
    const node = this.#run.names.indexOf(name);
    if (node < 0)
      throw new StepError(`unknown node ${name}: expected one of ${this.#run.names.join(', ')}`);
    return node;
  }
}
