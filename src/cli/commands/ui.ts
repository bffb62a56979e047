import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';

import { MAX_PLAYGROUND_EVENTS, renderPlayground } from '../../report/index.ts';
import { compileSource, PROTOCOLS, runScenario } from '../../scenario/index.ts';
import type { ScenarioDocument } from '../../search/index.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import { isBundled, selectScenarios } from '../inputs/find-scenarios.ts';
import { loadChangedScenarios } from '../inputs/load-changed.ts';
import { loadUserCode } from '../inputs/load-user-code.ts';
import { resolveCodeFile } from '../inputs/module-argument.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { print, printStderr } from '../io/output.ts';
import { catchSignals } from '../io/signals.ts';
import { openInBrowser, writePage } from '../report/page-files.ts';
import { collectPlayground } from '../report/playground-data.ts';
import { toPlaygroundDocument } from '../report/playground-run.ts';
import { buildRunReport } from '../report/run-report.ts';
import { describeHashMismatch } from '../runs/hash-mismatch.ts';
import { openRun } from '../runs/open-run.ts';
import { readRunFolder, resolveRunFolder } from '../runs/run-folder.ts';
import { needsCode } from '../runs/service-files.ts';
import { preferShrunkRun } from '../runs/shrunk-runs.ts';
import { renderParts } from './report.ts';
import { EXPORTED_PAGE } from '../io/output-kinds.ts';

export interface UiOptions {
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly export?: string;
  readonly port?: number;
  readonly original?: boolean;
  readonly open: boolean;
}

const HOST = '127.0.0.1';
/** A link to the playground keeps working for as long as the port stays the same. */
const DEFAULT_PORT = 7480;
const MAX_PORT = 65_535;

/** Implements `splitbrain ui`, which serves or exports the playground. Returns the exit code. */
export async function ui(paths: readonly string[], options: UiOptions): Promise<number> {
  const opensRun = options.seed !== undefined || options.set !== undefined || paths.some(isRun);
  if (opensRun && paths.length !== 1)
    throw new CommandError(
      `got ${paths.length} runs: expected one, such as \`splitbrain ui default-faults --seed 27\``,
    );
  if (opensRun && usesOwnCode(paths[0]!)) return showRecording(paths[0]!, options);
  const start = opensRun ? { start: [prepareRun(paths[0]!, options)] } : {};
  const named = opensRun ? [] : selectScenarios(paths);
  await publish(
    'Playground',
    () => renderPlayground({ ...collectPlayground(named), ...start }),
    options,
  );
  return EXIT.ok;
}

/** A browser cannot run the user's code, so the run is repeated here and shown as a report. */
async function showRecording(arg: string, options: UiOptions): Promise<number> {
  await loadUserCode([arg], []);
  await loadChangedScenarios([arg], options);
  const parts = await onNextMacrotask(() => buildRunReport(arg, options));
  for (const line of parts.warnings) printStderr(line);
  printStderr('note: this run uses your own code, so the page shows it but cannot edit it.');
  const html = renderParts(parts);
  await publish('Report', () => html, options);
  return parts.nondeterministic ? EXIT.nondeterministic : EXIT.ok;
}

/** Exports the page, or serves it until a signal arrives. */
async function publish(label: string, render: () => string, options: UiOptions): Promise<void> {
  if (options.export !== undefined) {
    const file = join(options.export, 'index.html');
    writePage(file, EXPORTED_PAGE, render());
    print(`${label}  ${file}  (open it in a browser, or copy it to any static host)`);
    return;
  }
  const server = createServer((request, response) => {
    respond(request, response, render);
  });
  const url = `http://${HOST}:${await listen(server, options.port)}/`;
  const signals = catchSignals();
  print(`${label}  ${url}  (press Ctrl-C to stop)`);
  if (options.open) void openInBrowser(url);
  await once(signals.signal, 'abort');
  signals.release();
  server.close().closeAllConnections();
}

/** Whether an argument is a recorded run, a module or a bundled scenario. Other files are only listed. */
function isRun(arg: string): boolean {
  const folder = resolveRunFolder(arg);
  if (folder !== arg || existsSync(join(folder, 'run.json'))) return true;
  return (
    resolveCodeFile(arg) !== null || selectScenarios([arg]).some(({ file }) => isBundled(file))
  );
}

function usesOwnCode(arg: string): boolean {
  const folder = resolveRunFolder(arg);
  if (existsSync(join(folder, 'run.json'))) return readRunFolder(folder).record.modules.length > 0;
  return (
    resolveCodeFile(arg) !== null || selectScenarios([arg]).some(({ file }) => needsCode(file))
  );
}

/** Returns the scenario that the page opens, after checking that the page can repeat the run. */
function prepareRun(arg: string, options: UiOptions): ScenarioDocument {
  const opened = preferShrunkRun(openRun(arg, options.seed, options), options);
  const document = toPlaygroundDocument(opened);
  const { scenario } = compileSource(document, 'scenario', PROTOCOLS);
  const result = runScenario(scenario, {
    seed: opened.seed,
    ...(scenario.maxEvents > MAX_PLAYGROUND_EVENTS && { untilEvent: MAX_PLAYGROUND_EVENTS }),
  });
  if (result.events >= MAX_PLAYGROUND_EVENTS)
    throw new CommandError(
      `this run exceeds the playground's limit of ${MAX_PLAYGROUND_EVENTS} events: use \`splitbrain report\``,
    );
  if (opened.hash !== null && opened.hash !== result.hash)
    printStderr(describeHashMismatch(opened, result));
  print(`Run         ${scenario.name}, seed ${opened.seed}, trace ${result.hash}`);
  return document;
}

/** Returns the port. If the default one is taken, the system chooses another. */
async function listen(server: Server, port: number | undefined): Promise<number> {
  if (port !== undefined && port > MAX_PORT)
    throw new CommandError(`--port ${port}: expected a port from 0 to ${MAX_PORT}`);
  try {
    await once(server.listen(port ?? DEFAULT_PORT, HOST), 'listening');
    return (server.address() as AddressInfo).port;
  } catch (error) {
    if (port === undefined) return listen(server, 0);
    throw new CommandError(
      `cannot use port ${port} (${(error as Error).message}): choose another with --port`,
    );
  }
}

/** Renders the page for each request, so that a reload shows the current scenario files. */
function respond(
  { url = '', headers }: IncomingMessage,
  response: ServerResponse,
  render: () => string,
): void {
  // A web site could otherwise read the project's scenarios through DNS rebinding.
  if (!/^(?:127\.0\.0\.1|localhost)(?::\d+)?$/.test(headers.host ?? ''))
    response.writeHead(403).end(`Open the playground at ${HOST} or localhost.`);
  else if (url.split('?')[0] !== '/') response.writeHead(404).end('The playground is at /.');
  else response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(render());
}
