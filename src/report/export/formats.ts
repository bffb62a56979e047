// Overview: Exporters for `splitbrain export`, one file per format, registered in this file. Each
// is a generator that streams a recorded run as text. The folder also has the JSON form of a run
// (`run-json.ts`) and the CI reports of a campaign (`junit.ts`, `github.ts`).

import { csv, eventsCsv } from './csv.ts';
import { dot } from './dot.ts';
import { edn } from './edn.ts';
import type { Exporter, ExportOptions, RowExporter } from './exporter.ts';
import { itf } from './itf.ts';
import { jsonl } from './jsonl.ts';
import { markdown } from './markdown.ts';
import { mermaid } from './mermaid.ts';
import { otlp } from './otlp.ts';
import { perfetto } from './perfetto.ts';
import { porcupine } from './porcupine.ts';
import { shiviz } from './shiviz.ts';

export interface ExportFormat {
  readonly write: Exporter;
  /** Returns a streaming exporter, or null if these options require the finished run. */
  readonly follow?: (options: Pick<ExportOptions, 'table'>) => RowExporter | null;
  /** A description for `--help` that names the tool that reads the format. */
  readonly about: string;
}

/** The formats of `splitbrain export`, indexed by name. */
export const EXPORT_FORMATS: Readonly<Record<string, ExportFormat>> = {
  shiviz: { write: shiviz, about: 'vector clocks, for bestchai.bitbucket.io/shiviz' },
  perfetto: { write: perfetto, about: 'Chrome trace JSON, for ui.perfetto.dev' },
  edn: { write: edn, about: 'the history, for Jepsen, Knossos and Elle' },
  porcupine: { write: porcupine, about: "the history, as Porcupine's Go structs in JSON" },
  mermaid: { write: mermaid, about: 'a sequence diagram that GitHub renders' },
  markdown: {
    write: markdown,
    about: 'a bug report with the failure, a diagram, the faults and the replay command',
  },
  dot: { write: dot, about: 'for Graphviz: --graph cone, anomaly or states' },
  itf: { write: itf, about: 'the global state after every event, for Apalache and Quint' },
  otlp: { write: otlp, about: 'OpenTelemetry JSON: a trace for each client operation' },
  csv: {
    write: csv,
    follow: ({ table }) => (table === 'events' ? eventsCsv : null),
    about: '--table events, history, metrics, states or faults',
  },
  jsonl: {
    write: jsonl,
    follow: () => jsonl,
    about: 'every trace row, as one JSON object per line',
  },
};
