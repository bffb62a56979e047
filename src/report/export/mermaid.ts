import { getFaultDefinition, Kind, type TraceRow } from '../../sim/index.ts';
import { describeStartedFault } from '../text/describe-fault.ts';
import { describeRow } from '../text/describe-row.ts';
import { clip, formatCount } from '../text/format.ts';
import { createRowContext } from '../show/row-context.ts';
import { isTimelineRow } from '../text/timeline.ts';
import { Causes } from '../trace/causes.ts';
import { collectSpans, type FaultSpan } from '../trace/fault-spans.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import { findMainViolation } from '../trace/violation-row.ts';
import { traceCausalChain } from '../trace/causal-chain.ts';
import type { ExportOptions } from './exporter.ts';

/**
 * Mermaid's `maxTextSize`. GitHub does not render longer diagrams (see "Mermaid Config Schema").
 */
const MAX_CHARACTERS = 50_000;
/** A diagram with more messages is hard to read. */
const MAX_MESSAGES = 60;
const MAX_NOTES = 60;
const MAX_TEXT = 80;

/**
 * Writes a Mermaid sequence diagram of the messages that belong to the violating operations or to
 * the causal chain of the violation. Without a violation it shows the first messages. Partitions
 * are shaded, dropped messages end in a cross, and a final note counts the omitted rows.
 */
export function* exportMermaid(
  run: RecordedRun,
  { max, row, note }: ExportOptions,
): Generator<string> {
  let [messages, notes] = [max ?? MAX_MESSAGES, MAX_NOTES];
  let diagram = buildDiagram(run, row, messages, notes);
  // An explicit `--max` is respected. The default is halved until the diagram is small enough to
  // render.
  while (max === null && diagram.text.length > MAX_CHARACTERS && messages + notes > 2) {
    messages = Math.ceil(messages / 2);
    notes = Math.ceil(notes / 2);
    diagram = buildDiagram(run, row, messages, notes);
  }
  if (diagram.left !== null) note(`mermaid: ${diagram.left}`);
  if (diagram.text.length > MAX_CHARACTERS)
    note(
      `mermaid: the diagram has ${diagram.text.length} characters, but GitHub renders at most ${MAX_CHARACTERS}: ${max === null ? 'the run has too many nodes' : 'lower --max'}`,
    );
  yield diagram.text;
}

interface Diagram {
  readonly text: string;
  /** A note about omitted rows, or null if none were omitted. */
  readonly left: string | null;
}

function buildDiagram(run: RecordedRun, row: number, messages: number, notes: number): Diagram {
  const chosen = selectRows(run, row, messages, notes);
  const { scenario, seed, hash } = run.result;
  const lines = [
    'sequenceDiagram\n',
    `  %% ${escapeText(`${scenario.name}, seed ${seed}, trace ${hash}`)}\n`,
    ...run.names.map((name, node) => `  participant p${node} as ${escapeText(name)}\n`),
    ...new Sequence(run, chosen).lines(),
  ];
  if (chosen.allMessages === chosen.messages && chosen.allNotes === chosen.notes)
    return { text: lines.join(''), left: null };
  const left = `shown: ${chosen.messages} of ${formatCount(chosen.allMessages, 'message')}, ${chosen.notes} of ${formatCount(chosen.allNotes, 'other step')}`;
  return {
    text: `${lines.join('')}  Note over ${formatAllParticipants(run)}: ${escapeText(left)}\n`,
    left,
  };
}

interface Selection {
  readonly rows: readonly number[];
  readonly messages: number;
  readonly allMessages: number;
  readonly notes: number;
  readonly allNotes: number;
}

/** A message is drawn at the row where it was delivered or dropped. */
function isMessage({ kind }: TraceRow): boolean {
  return kind === Kind.DELIVER || kind === Kind.DROP;
}

function isNote(row: TraceRow): boolean {
  return isTimelineRow(row) || row.kind === Kind.CLOCK;
}

function selectRows(run: RecordedRun, row: number, max: number, maxNotes: number): Selection {
  const { trace } = run.result;
  const causes = new Causes(run);
  const wanted = new Set(findMainViolation(run.result.properties)?.operations ?? []);
  const chain = new Set(row < 0 ? [] : traceCausalChain(run, row).steps.map((step) => step.row));
  const relevant: number[] = [];
  const others: number[] = [];
  const notes: number[] = [];
  for (let index = 0; index < trace.keptRows(); index += 1) {
    const current = trace.row(index);
    if (isNote(current)) notes.push(index);
    if (!isMessage(current)) continue;
    const matters = chain.has(index) || wanted.has(causes.findOperation(index));
    (matters ? relevant : others).push(index);
  }
  const all = [...relevant, ...others];
  // If not all messages fit, show the last relevant ones, or the first ones if none is relevant.
  const shown =
    all.length <= max ? all : relevant.length > 0 ? relevant.slice(-max) : others.slice(0, max);
  const nearest = notes.length <= maxNotes ? notes : selectNearestNotes(notes, shown, maxNotes);
  return {
    rows: [...shown, ...nearest].sort((a, b) => a - b),
    messages: shown.length,
    allMessages: relevant.length + others.length,
    notes: nearest.length,
    allNotes: notes.length,
  };
}

/** Selects `count` notes, centred on the first message shown. */
function selectNearestNotes(
  notes: readonly number[],
  shown: readonly number[],
  count: number,
): readonly number[] {
  const first = shown[0] ?? 0;
  const from = Math.max(0, notes.findIndex((index) => index >= first) - Math.floor(count / 2));
  return notes.slice(from, from + count);
}

class Sequence {
  readonly #run: RecordedRun;
  readonly #chosen: Selection;
  readonly #cuts: readonly FaultSpan[];

  constructor(run: RecordedRun, chosen: Selection) {
    this.#run = run;
    this.#chosen = chosen;
    this.#cuts = collectSpans(run).faults.filter(
      ({ fault }) => getFaultDefinition(fault.action.kind).on === 'links',
    );
  }

  /** One shaded block covers all overlapping partitions, because Mermaid blocks must nest. */
  *lines(): Generator<string> {
    const { trace } = this.#run.result;
    const context = createRowContext(this.#run, collectSpans(this.#run), false);
    let shaded = false;
    for (const index of this.#chosen.rows) {
      const row = trace.row(index);
      const cut = this.#isCut(index, row);
      if (cut !== shaded) yield cut ? '  rect rgb(255, 236, 217)\n' : '  end\n';
      shaded = cut;
      const text = describeRow(row, this.#run.names, context).trim();
      yield isMessage(row) ? this.#arrow(row) : this.#note(row, text);
    }
    if (shaded) yield '  end\n';
  }

  #isCut(index: number, { event }: TraceRow): boolean {
    return this.#cuts.some(
      ({ startRow, endEvent }) => startRow <= index && (endEvent ?? Infinity) > event,
    );
  }

  #arrow({ kind, node, peer, payload, a, dropped }: TraceRow): string {
    const reason = kind === Kind.DROP ? (Kind.DROP_REASONS[a] ?? '?') : dropped;
    const lost = reason !== undefined;
    const [from, to] = kind === Kind.DROP ? [node, peer] : [peer, node];
    const { type, ...fields } = payload as { readonly type: string };
    const relevant = Object.entries(fields)
      .filter(([, value]) => value === null || typeof value !== 'object')
      .map(([name, value]) => `${name}=${JSON.stringify(value)}`);
    const text = clip([type, ...relevant].join(' '), MAX_TEXT, { ascii: false });
    const why = lost ? ` (dropped: ${reason})` : '';
    return `  p${from}${lost ? '--x' : '->>'}p${to}: ${escapeText(text + why)}\n`;
  }

  #note(row: TraceRow, text: string): string {
    const { names } = this.#run;
    if (row.node >= 0)
      return `  Note over p${row.node}: ${escapeText(clip(text, MAX_TEXT * 2, { ascii: false }))}\n`;
    const begun =
      row.kind === Kind.FAULT_START
        ? (row.payload as Parameters<typeof describeStartedFault>[0])
        : null;
    const targets = begun?.targets.map((name) => names.indexOf(name)) ?? [];
    const over = targets.length === 1 ? `p${targets[0]!}` : formatAllParticipants(this.#run);
    return `  Note over ${over}: ${escapeText(clip(text, MAX_TEXT * 2, { ascii: false }))}\n`;
  }
}

function formatAllParticipants({ names }: RecordedRun): string {
  return names.length === 1 ? 'p0' : `p0,p${names.length - 1}`;
}

/**
 * Escapes arbitrary text for one line of a diagram. Mermaid ends a statement at `;` or a newline,
 * reads `#` as an entity and `%%` as a comment, and fails on the word `end`. HTML is escaped too.
 */
export function escapeText(text: string): string {
  return text
    .replace(/[#;<>&"%]/g, (character) => `#${character.charCodeAt(0)};`)
    .replace(/[\u0000-\u001f\u007f-\u009f\u2028-\u202e\u2066-\u2069]+/g, ' ')
    .replace(/\bend\b/gi, (word) => `${word.slice(0, 2)}#${word.charCodeAt(2)};`);
}
