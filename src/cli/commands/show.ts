import type { Style } from '../../report/text/format.ts';
import { lockPicture } from '../../report/text/lock-picture.ts';
import {
  showLines,
  STATE_KIND,
  type ShowFilter,
  type ShowOptions,
} from '../../report/show/show-lines.ts';
import { violatedLines, whyLines } from '../../report/show/why-lines.ts';
import { rowOfPlace } from '../../report/trace/place.ts';
import type { RecordedRun } from '../../report/trace/recorded-run.ts';
import { whyOf } from '../../report/trace/why.ts';
import { KIND_NAMES } from '../../sim/engine/event-kind.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { openRun } from '../runs/open-run.ts';
import { BufferedOutput, isStdoutClosed, stdoutStyle, stdoutWidth } from '../io/output.ts';
import { recordVerified } from '../runs/verified-run.ts';

export interface ShowCommandOptions {
  readonly seed?: string;
  readonly set?: readonly string[];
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
  const opened = openRun(arg, options.seed, options);
  const names = [...opened.scenario.servers, ...opened.scenario.clients];
  refuseUnknown('--node', options.node ?? [], names);
  refuseUnknown('--kind', options.kind ?? [], [...Object.values(KIND_NAMES), STATE_KIND]);
  if (options.around !== undefined && options.event === undefined)
    throw new CommandError('--around needs --event to select the event');
  const { run, verified } = recordVerified(opened);
  const shown = {
    style: stdoutStyle(options),
    width: stdoutWidth(options.width),
    whole: options.full ?? false,
  };
  const output = new BufferedOutput();
  const lines =
    options.why === undefined
      ? showLines(run, filterOf(run, options), shown)
      : causeLines(run, options.why, shown);
  for (const line of lines) {
    if (isStdoutClosed()) break;
    output.line(line);
  }
  if (options.why === undefined) for (const line of pictureOf(run, shown.style)) output.line(line);
  output.flush();
  return verified ? EXIT.ok : EXIT.nondeterministic;
}

function* causeLines(run: RecordedRun, place: string, options: ShowOptions): Generator<string> {
  const why = whyOf(run, rowOfPlace(run, place));
  yield* violatedLines(run, why, options);
  yield* whyLines(run, why, options);
}

/** Renders the timeline of lock holders, if the protocol is a lock service. */
function pictureOf({ result }: RecordedRun, style: Style): readonly string[] {
  const picture = lockPicture(result, style);
  return picture.length === 0 ? [] : ['', ...picture];
}

function filterOf(run: RecordedRun, options: ShowCommandOptions): ShowFilter {
  const range = { from: options.from ?? 0, to: options.to ?? Infinity };
  if (options.event !== undefined) {
    const { event } = run.result.trace.row(rowOfPlace(run, options.event));
    const around = options.around ?? AROUND;
    range.from = Math.max(range.from, event - around);
    range.to = Math.min(range.to, event + around);
  }
  return {
    ...range,
    nodes: options.node === undefined ? null : new Set(options.node),
    kinds: options.kind === undefined ? null : new Set(options.kind),
    operation: options.op === undefined ? null : operationNumber(run, options.op),
    story: options.timeline ?? false,
  };
}

function operationNumber({ result: { history } }: RecordedRun, text: string): number {
  const number = /^#?(\d+)$/.exec(text)?.[1];
  if (number === undefined || Number(number) >= history.length)
    throw new CommandError(
      `--op ${text}: expected an operation of this run, ${history.length === 0 ? 'but it has none' : `#0 to #${history.length - 1}`}`,
    );
  return Number(number);
}

function refuseUnknown(option: string, given: readonly string[], known: readonly string[]): void {
  for (const word of given)
    if (!known.includes(word))
      throw new CommandError(`${option} ${word}: expected one of ${known.join(', ')}`);
}
