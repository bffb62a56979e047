import { basename } from 'node:path';

import {
  collectHistory,
  formatCommand,
  serializeHistoryVerdict,
  sharedPath,
} from '../../report/index.ts';
import {
  affectsOutcome,
  checkHistory,
  formatCheckJson,
  readHistoryFile,
  resolveCheckOptions,
  type CheckCommandOptions,
} from '../commands/check.ts';
import { resolveCodeFile } from '../inputs/module-argument.ts';
import { selectCheckOptions } from '../registration/check-options.ts';
import type { ReportParts } from './run-report.ts';

/** Builds the report of an external history, from the verdicts that `check` prints. */
export async function buildHistoryReport(
  file: string,
  options: CheckCommandOptions,
): Promise<Omit<ReportParts, 'file'>> {
  const resolved = await resolveCheckOptions(options);
  const read = await readHistoryFile(file, resolved);
  const verdicts = checkHistory(read, resolved);
  const path = sharedPath(file);
  const code = resolveCodeFile(options.model ?? '');
  const model =
    code === null ? options.model : sharedPath(code) + options.model!.slice(code.length);
  const flags = selectCheckOptions({ ...options, model, json: undefined });
  const run = collectHistory(read.history, {
    name: basename(file),
    path,
    query: resolved.query,
    verdicts,
    deciding: verdicts.filter((verdict) => affectsOutcome(verdict, options)),
    reproduce: formatCommand('check', { target: path }, flags),
  });
  return {
    data: { title: `${basename(file)} - splitbrain`, runs: [run] },
    ...(options.json === true && {
      json: formatCheckJson(verdicts.map((verdict) => serializeHistoryVerdict(file, verdict))),
    }),
    nondeterministic: false,
    warnings: [],
  };
}
