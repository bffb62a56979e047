import {
  drawLockTimeline,
  findPositionRow,
  formatCausalChain,
  formatListing,
  formatViolationHeading,
  STATE_KIND,
  traceCausalChain,
  type RecordedRun,
  type ShowFilter,
  type ShowOptions,
  type Style,
} from '../../report/index.ts';
import { KIND_NAMES } from '../../sim/index.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { openRun } from '../runs/open-run.ts';
import { BufferedOutput, isStdoutClosed, getStdoutStyle, getStdoutWidth } from '../io/output.ts';
import { preferShrunkRun } from '../runs/shrunk-runs.ts';
import { recordVerified } from '../runs/verified-run.ts';

export interface ShowCommandOptions {
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly original?: boolean;
  readonly from?: number;
  readonly to?: number;
  /** An event number, `violation`, an operation such as `#3`, or a fault ID. */
  readonly event?: string;
  /** Number of events to show before and after `event`. Defaults to {@link AROUND}. */
  readonly around?: number;
  readonly why?: string;
  readonly op?: string;
  readonly node?: readonly string[];
  readonly kind?: readonly string[];
  readonly timeline?: boolean;
  readonly full?: boolean;
  readonly width?: number;
  readonly color?: boolean;
  readonly ascii?: boolean;
}

const AROUND = 10;

/** Implements `splitbrain show`, which reruns with a full trace and prints the selected rows. */
export function show(arg: string, options: ShowCommandOptions): number {
  const opened = preferShrunkRun(openRun(arg, options.seed, options), options);
  const names = [...opened.scenario.servers, ...opened.scenario.clients];
  validateChoices('--node', options.node ?? [], names);
  validateChoices('--kind', options.kind ?? [], [...Object.values(KIND_NAMES), STATE_KIND]);
  if (options.around !== undefined && options.event === undefined)
    throw new CommandError('--around needs --event to select the event');
  const { run, verified } = recordVerified(opened);
  const showOptions = {
    style: getStdoutStyle(options),
    width: getStdoutWidth(options.width),
    whole: options.full ?? false,
  };
  const output = new BufferedOutput();
  const lines =
    options.why === undefined
      ? formatListing(run, createFilter(run, options), showOptions)
      : renderCauses(run, options.why, showOptions);
  for (const line of lines) {
    if (isStdoutClosed()) break;
    output.line(line);
  }
  if (options.why === undefined)
    for (const line of renderLockTimeline(run, showOptions.style)) output.line(line);
  output.flush();
  return verified ? EXIT.ok : EXIT.nondeterministic;
}

function* renderCauses(run: RecordedRun, place: string, options: ShowOptions): Generator<string> {
  const why = traceCausalChain(run, findPositionRow(run, place));
  yield* formatViolationHeading(run, why, options);
  yield* formatCausalChain(run, why, options);
}

/** Renders the timeline of lock holders, if the protocol is a lock service. */
function renderLockTimeline({ result }: RecordedRun, style: Style): readonly string[] {
  const lines = drawLockTimeline(result, style);
  return lines.length === 0 ? [] : ['', ...lines];
}

function createFilter(run: RecordedRun, options: ShowCommandOptions): ShowFilter {
  const range = { from: options.from ?? 0, to: options.to ?? Infinity };
  if (options.event !== undefined) {
    const { event } = run.result.trace.row(findPositionRow(run, options.event));
    const around = options.around ?? AROUND;
    range.from = Math.max(range.from, event - around);
    range.to = Math.min(range.to, event + around);
  }
  return {
    ...range,
    nodes: options.node === undefined ? null : new Set(options.node),
    kinds: options.kind === undefined ? null : new Set(options.kind),
    operation: options.op === undefined ? null : parseOperationNumber(run, options.op),
    timeline: options.timeline ?? false,
  };
}

function parseOperationNumber({ result: { history } }: RecordedRun, text: string): number {
  const number = /^#?(\d+)$/.exec(text)?.[1];
  if (number === undefined || Number(number) >= history.length)
    throw new CommandError(
      `--op ${text}: expected an operation of this run, ${history.length === 0 ? 'but it has none' : `#0 to #${history.length - 1}`}`,
    );
  return Number(number);
}

function validateChoices(
  option: string,
  values: readonly string[],
  known: readonly string[],
): void {
  for (const value of values)
    if (!known.includes(value))
      throw new CommandError(`${option} ${value}: expected one of ${known.join(', ')}`);
}
