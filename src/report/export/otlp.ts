import { createHash } from 'node:crypto';

import { Kind, type TraceRow } from '../../sim/index.ts';
import { describeStartedFault } from '../text/describe-fault.ts';
import { describeRow } from '../text/describe-row.ts';
import { isOurs } from '../text/node-fields.ts';
import { Causes } from '../trace/causes.ts';
import { collectSpans, type FaultSpan } from '../trace/fault-spans.ts';
import { findOperationRows, type OperationRows } from '../trace/operation-rows.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import type { ExportOptions } from './exporter.ts';

/**
 * Virtual time 0 is exported as 2020-01-01T00:00:00Z, an arbitrary date that is the same for every
 * run.
 */
const EPOCH_NS = 1_577_836_800_000_000_000n;
/** The values of OTLP's `SpanKind`. */
const SPAN = { internal: 1, server: 2, client: 3, producer: 4, consumer: 5 } as const;
const STATUS_ERROR = 2;

interface Attribute {
  readonly key: string;
  readonly value: { readonly stringValue: string } | { readonly intValue: string };
}

/** The Collector reads the file line by line and rejects very long lines. */
const SPANS_PER_LINE = 500;

/**
 * Writes OpenTelemetry JSON lines in the format of the Collector's file exporter and receiver, one
 * request per line. Each client operation is a trace. Each event that it caused is a span whose
 * parent is that event's cause, and overlapping faults are span events. Ids are derived from the
 * trace hash and the row index, so they are stable and unique to the run.
 */
export function* exportOtlp(
  run: RecordedRun,
  { note }: Pick<ExportOptions, 'note'>,
): Generator<string> {
  const { scenario, seed, hash, history } = run.result;
  if (history.length === 0)
    note(
      'the export is empty: otlp has one trace for each client operation, and this run recorded none. Use -f perfetto to export its events',
    );
  const writer = new SpanWriter(run);
  for (const [node, name] of run.names.entries()) {
    const resource = {
      attributes: [
        text('service.name', name),
        text('splitbrain.scenario', scenario.name),
        text('splitbrain.seed', seed),
        text('splitbrain.trace', hash),
      ],
    };
    const line = (spans: readonly unknown[]): string => {
      const scopeSpans = [{ scope: { name: 'splitbrain' }, spans }];
      return `${JSON.stringify({ resourceSpans: [{ resource, scopeSpans }] })}\n`;
    };
    let spans: unknown[] = [];
    for (const span of writer.spansOf(node)) {
      spans.push(span);
      if (spans.length < SPANS_PER_LINE) continue;
      yield line(spans);
      spans = [];
    }
    if (spans.length > 0) yield line(spans);
  }
}

class SpanWriter {
  readonly #run: RecordedRun;
  /** A key that is unique to this run. */
  readonly #runKey: string;
  readonly #causes: Causes;
  readonly #operations: readonly OperationRows[];
  readonly #rowsOfNode: readonly number[][];
  readonly #faults: readonly FaultSpan[];

  constructor(run: RecordedRun) {
    this.#run = run;
    const { scenario, seed, hash } = run.result;
    this.#runKey = `${scenario.name}/${seed}/${hash}`;
    this.#causes = new Causes(run);
    this.#operations = findOperationRows(run.result.trace);
    this.#rowsOfNode = this.#handledRows();
    this.#faults = collectSpans(run).faults;
  }

  /** Returns, for each node, the events that belong to an operation. */
  #handledRows(): number[][] {
    const { trace } = this.#run.result;
    const rows: number[][] = this.#run.names.map(() => []);
    for (let index = 0; index < trace.keptRows(); index += 1) {
      const { kind, node } = trace.row(index);
      if (node < 0 || kind >= Kind.FIRST_INNER_KIND) continue;
      if (this.#causes.findOperation(index) >= 0) rows[node]!.push(index);
    }
    return rows;
  }

  *spansOf(node: number): Generator {
    for (const [index, operation] of this.#operations.entries())
      if (operation.node === node) yield this.#root(index, operation);
    for (const index of this.#rowsOfNode[node]!) yield this.#handler(index);
  }

  #root(index: number, { invokeRow, completeRow }: OperationRows): unknown {
    const { result, names } = this.#run;
    const { f, key, status, error } = result.history.operation(index);
    const startUs = result.trace.row(invokeRow).timeUs;
    const endUs = completeRow < 0 ? result.virtualUs : result.trace.row(completeRow).timeUs;
    return {
      traceId: this.#traceId(index),
      spanId: this.#spanId(invokeRow),
      name: key === undefined ? f : `${f} ${typeof key === 'string' ? key : JSON.stringify(key)}`,
      kind: SPAN.client,
      startTimeUnixNano: toUnixNanos(startUs),
      endTimeUnixNano: toUnixNanos(endUs),
      attributes: [
        text('splitbrain.client', names[result.trace.row(invokeRow).node] ?? ''),
        { key: 'splitbrain.operation', value: { intValue: String(index) } },
        text('splitbrain.outcome', status),
      ],
      events: this.#faultEvents(startUs, endUs),
      status: status === 'ok' ? {} : { code: STATUS_ERROR, message: error ?? status },
    };
  }

  #faultEvents(startUs: number, endUs: number): unknown[] {
    return this.#faults
      .filter((span) => span.startUs <= endUs && (span.endUs ?? Infinity) >= startUs)
      .map(({ fault, targets, ...span }) => ({
        timeUnixNano: toUnixNanos(Math.max(span.startUs, startUs)),
        name: `fault ${fault.id}`,
        attributes: [text('splitbrain.fault', describeStartedFault({ fault, targets }))],
      }));
  }

  #handler(index: number): unknown {
    const { result, names } = this.#run;
    const row = result.trace.row(index);
    const description = describeRow(row, names, { namesNodes: isOurs(result.scenario) }).trim();
    const time = toUnixNanos(row.timeUs);
    return {
      traceId: this.#traceId(this.#causes.findOperation(index)),
      spanId: this.#spanId(index),
      parentSpanId: this.#spanId(this.#findParent(index)),
      name: getSpanName(row),
      kind: row.kind === Kind.DELIVER ? SPAN.consumer : SPAN.internal,
      startTimeUnixNano: time,
      endTimeUnixNano: time,
      attributes: [
        text('splitbrain.what', description),
        { key: 'splitbrain.event', value: { intValue: String(row.event) } },
      ],
    };
  }

  /** Returns the row of the parent span: the causing event, or else the operation's invocation. */
  #findParent(index: number): number {
    const { trace } = this.#run.result;
    const operation = this.#causes.findOperation(index);
    const { invokeRow, node } = this.#operations[operation]!;
    for (let at = this.#causes.findCause(index); at >= 0; at = this.#causes.findCause(at)) {
      if (this.#causes.findOperation(at) !== operation) return invokeRow;
      const row = trace.row(at);
      if (row.kind === Kind.INVOKE && row.node === node) return at;
      if (row.kind < Kind.FIRST_INNER_KIND && row.node >= 0) return at;
    }
    return invokeRow;
  }

  #traceId(operation: number): string {
    return digest(`${this.#runKey}/operation/${operation}`, 32);
  }

  #spanId(row: number): string {
    return digest(`${this.#runKey}/row/${row}`, 16);
  }
}

function getSpanName({ kind, payload }: TraceRow): string {
  return kind === Kind.DELIVER
    ? (payload as { readonly type: string }).type
    : (Kind.KIND_NAMES[kind] ?? '?');
}

function text(key: string, value: string): Attribute {
  return { key, value: { stringValue: value } };
}

function toUnixNanos(us: number): string {
  return String(EPOCH_NS + BigInt(us) * 1_000n);
}

function digest(name: string, digits: number): string {
  return createHash('sha256').update(name).digest('hex').slice(0, digits);
}
