import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

import {
  isWritable,
  outputPath,
  packageVersion,
  PageMissingError,
  renderReport,
  REPORT_FORMAT,
  type ReportData,
} from '../../report/index.ts';
import { buildCampaignReport } from '../report/campaign-report.ts';
import { buildComparisonReport } from '../report/compare-report.ts';
import { buildHistoryReport } from '../report/history-report.ts';
import { buildRunReport, type ReportParts, type ReportOptions } from '../report/run-report.ts';
import { resolveCodeFile } from '../inputs/module-argument.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { print, printStderr } from '../io/output.ts';
import { rejectResultFile, detectResultKind } from '../inputs/result-file.ts';
import { resolveRunFolder } from '../runs/run-folder.ts';
import { openInBrowser, writePage } from '../report/page-files.ts';
import { selectCheckOptions } from '../registration/check-options.ts';
import { separateFiles, type CheckCommandOptions } from './check.ts';
import { HTML_REPORT } from '../io/output-kinds.ts';
import { checkOutput } from '../../util/index.ts';

export type ReportCommandOptions = ReportOptions & CheckCommandOptions;

/**
 * Implements `splitbrain report`, which writes one HTML file for a run, two runs, a campaign or a
 * history. Returns the exit code.
 */
export async function report(
  args: readonly string[],
  given: ReportCommandOptions,
): Promise<number> {
  const { files, options } = separateFiles(
    args,
    given,
    'no run to report. Pass one: splitbrain report last-failed',
  );
  const parts = await buildReport(files, options);
  const file = options.out ?? parts.file;
  const html = renderParts(parts);
  writePage(file, HTML_REPORT, html);
  if (parts.json !== undefined) print(parts.json);
  const tell = parts.json === undefined ? print : printStderr;
  tell(`Report  ${file}  (${formatSize(html.length)})`);
  tell(`        ${pathToFileURL(resolve(file)).href}`);
  if (options.open === true) await openInBrowser(resolve(file));
  for (const line of parts.warnings) printStderr(line);
  return parts.nondeterministic ? EXIT.nondeterministic : EXIT.ok;
}

async function buildReport(
  args: readonly string[],
  options: ReportCommandOptions,
): Promise<ReportParts> {
  if (args.length > 2)
    throw new CommandError(`got ${args.length} runs: expected one, or two to compare`);
  const [first, second] = args as [string, string | undefined];
  for (const arg of args) validateFolder(arg);
  if (second !== undefined) {
    if (options.live === true || options.shrink === true || options.set !== undefined)
      throw new CommandError('--live, --set and --shrink apply only to the report of a single run');
    rejectRunFlags(options, 'two runs', ['swarm']);
    rejectCheckFlags(options);
    return buildComparisonReport(first, second, options);
  }
  if (isFile(first) && resolveCodeFile(first) === null) {
    if (options.set !== undefined && !/\.ya?ml$/i.test(first))
      throw new CommandError(
        '--set applies only to scenarios, and this file contains recorded results',
      );
    const kind = detectResultKind(first);
    if (kind === 'campaign') {
      rejectRunFlags(options, 'a campaign');
      rejectCheckFlags(options);
      const file = options.out ?? checkPath(getCampaignReportPath(first));
      return { ...buildCampaignReport(first), file };
    }
    rejectResultFile(first, 'report');
    if (kind === null && !/\.ya?ml$/i.test(first)) {
      rejectRunFlags(options, 'a history');
      const file = options.out ?? checkPath(`${first}.html`);
      return { ...(await buildHistoryReport(first, options)), file };
    }
  }
  rejectCheckFlags(options);
  return buildRunReport(first, options);
}

function getCampaignReportPath(file: string): string {
  const base = isWritable(dirname(file)) ? file : outputPath('reports', basename(file));
  return `${base.replace(/\.json$/, '')}.html`;
}

/** The default path is next to the input, where the user has other files. */
function checkPath(file: string): string {
  checkOutput(file, HTML_REPORT);
  return file;
}

function rejectRunFlags(
  options: ReportOptions,
  subject: string,
  flags: readonly (keyof ReportOptions)[] = ['seed', 'live', 'shrink', 'swarm'],
): void {
  const flag = flags.find((name) => options[name] !== undefined);
  if (flag !== undefined)
    throw new CommandError(`--${flag} has no effect on the report of ${subject}: remove it`);
}

/** Gives a specific error for a folder that is neither a run folder nor a folder of scenarios. */
function validateFolder(arg: string): void {
  const folder = resolveRunFolder(arg);
  if (!existsSync(folder)) {
    if (/[/\\]/.test(folder) && !/\.ya?ml$/i.test(folder) && folder.includes('.splitbrain'))
      throw new CommandError(
        `the folder ${folder} does not exist: run the scenario again, or pass the scenario's name`,
      );
    return;
  }
  if (!statSync(folder).isDirectory() || existsSync(join(folder, 'run.json'))) return;
  if (readdirSync(folder, { recursive: true }).some((name) => /\.ya?ml$/i.test(String(name))))
    return;
  throw new CommandError(
    `${folder} has no run.json: expected a folder that \`splitbrain run\` wrote (.splitbrain/runs/<scenario>/<id>), or a scenario`,
  );
}

function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

export function renderParts(parts: ReportParts): string {
  const data: ReportData = {
    format: REPORT_FORMAT,
    splitbrain: packageVersion(),
    divergence: null,
    campaign: null,
    live: null,
    ...parts.data,
  };
  try {
    return renderReport(data);
  } catch (error) {
    if (error instanceof PageMissingError) throw new CommandError(error.message, EXIT.internal);
    throw error;
  }
}

function formatSize(bytes: number): string {
  return bytes < 1_000_000
    ? `${Math.ceil(bytes / 1_000)} kB`
    : `${(bytes / 1_000_000).toFixed(1)} MB`;
}

function rejectCheckFlags(options: CheckCommandOptions): void {
  const [flag] = Object.keys(selectCheckOptions(options));
  if (flag !== undefined) throw new CommandError(`--${flag} applies only to a history file`);
}
