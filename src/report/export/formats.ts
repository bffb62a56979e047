// Overview: Exporters for `splitbrain export`, one file per format, registered in this file. Each
// is a generator that streams a recorded run as text. The folder also has the JSON form of a run
// (`run-json.ts`) and the CI reports of a campaign (`junit.ts`, `github.ts`).

import { exportCsv, exportEventsCsv } from './csv.ts';
import { exportDot } from './dot.ts';
import { exportEdn } from './edn.ts';
import type { Exporter, ExportOptions, RowExporter } from './exporter.ts';
import { exportItf } from './itf.ts';
import { exportJsonl } from './jsonl.ts';
import { exportMarkdown } from './markdown.ts';
import { exportMermaid } from './mermaid.ts';
import { exportOtlp } from './otlp.ts';
import { exportPerfetto } from './perfetto.ts';
import { exportPorcupine } from './porcupine.ts';
import { exportShiviz } from './shiviz.ts';

export interface ExportFormat {
  readonly write: Exporter;
  /** Returns a streaming exporter, or null if these options require the finished run. */
  readonly follow?: (options: Pick<ExportOptions, 'table'>) => RowExporter | null;
  /** Matches the start of a file in this format that splitbrain wrote. */
  readonly start: RegExp;
  /** A description for `--help` that names the tool that reads the format. */
  readonly description: string;
}

/** The formats of `splitbrain export`, indexed by name. */
export const EXPORT_FORMATS: Readonly<Record<string, ExportFormat>> = {
  shiviz: {
    write: exportShiviz,
    start: /^\(\?<event>.*\n.*\n=== .* seed .* ===/,
    description: 'vector clocks, for bestchai.bitbucket.io/shiviz',
  },
  perfetto: {
    write: exportPerfetto,
    start: /^\{"displayTimeUnit":"ms","otherData":\{"scenario":/,
    description: 'Chrome trace JSON, for ui.perfetto.dev',
  },
  edn: {
    write: exportEdn,
    start: /^; splitbrain check /,
    description: 'the history, for Jepsen, Knossos and Elle',
  },
  porcupine: {
    write: exportPorcupine,
    start:
      /^\{"operations":\[\n(?:\{"ClientId":.*"Metadata":\{"process":.*"client":|\],"annotations":)/,
    description: "the history, as Porcupine's Go structs in JSON",
  },
  mermaid: {
    write: exportMermaid,
    start: /^sequenceDiagram\n +%% .*, seed .*, trace [\da-f]{16}/,
    description: 'a sequence diagram that GitHub renders',
  },
  markdown: {
    write: exportMarkdown,
    start: /^# .*\n\n`{3,}text\n[^]*\n## What happened\n[^]*, trace [\da-f]{16}/,
    description: 'a bug report with the failure, a diagram, the faults and the replay command',
  },
  dot: {
    write: exportDot,
    start: /^digraph "\w+" \{\n +label=".*, seed .*, trace [\da-f]{16}"/,
    description: 'for Graphviz: --graph cone, anomaly or states',
  },
  itf: {
    write: exportItf,
    start: /^\{"#meta":\{"format":"ITF",.*?"description":"splitbrain: /,
    description: 'the global state after every event, for Apalache and Quint',
  },
  otlp: {
    write: exportOtlp,
    start: /^\{"resourceSpans":\[.{0,400}"key":"splitbrain\.scenario"/,
    description: 'OpenTelemetry JSON: a trace for each client operation',
  },
  csv: {
    write: exportCsv,
    start:
      /^(?:row,event,time_us,kind,node,peer|operation,process,f,key,input,status,output,error,invoke_us|node,event,time_us,role,state|fault,kind,what,begins,state|from_us,to_us,ok,fail,info)\b/,
    follow: ({ table }) => (table === 'events' ? exportEventsCsv : null),
    description: '--table events, history, metrics, states or faults',
  },
  jsonl: {
    write: exportJsonl,
    start: /^\{"row":\d+,"event":\d+,"timeUs":/,
    follow: () => exportJsonl,
    description: 'every trace row, as one JSON object per line',
  },
};
