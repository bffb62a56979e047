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
  /** A description for `--help` that names the tool that reads the format. */
  readonly description: string;
}

/** The formats of `splitbrain export`, indexed by name. */
export const EXPORT_FORMATS: Readonly<Record<string, ExportFormat>> = {
  shiviz: { write: exportShiviz, description: 'vector clocks, for bestchai.bitbucket.io/shiviz' },
  perfetto: { write: exportPerfetto, description: 'Chrome trace JSON, for ui.perfetto.dev' },
  edn: { write: exportEdn, description: 'the history, for Jepsen, Knossos and Elle' },
  porcupine: {
    write: exportPorcupine,
    description: "the history, as Porcupine's Go structs in JSON",
  },
  mermaid: { write: exportMermaid, description: 'a sequence diagram that GitHub renders' },
  markdown: {
    write: exportMarkdown,
    description: 'a bug report with the failure, a diagram, the faults and the replay command',
  },
  dot: { write: exportDot, description: 'for Graphviz: --graph cone, anomaly or states' },
  itf: {
    write: exportItf,
    description: 'the global state after every event, for Apalache and Quint',
  },
  otlp: { write: exportOtlp, description: 'OpenTelemetry JSON: a trace for each client operation' },
  csv: {
    write: exportCsv,
    follow: ({ table }) => (table === 'events' ? exportEventsCsv : null),
    description: '--table events, history, metrics, states or faults',
  },
  jsonl: {
    write: exportJsonl,
    follow: () => exportJsonl,
    description: 'every trace row, as one JSON object per line',
  },
};
