import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';

import { MAX_PLAYGROUND_EVENTS, renderPlayground } from '../../report/index.ts';
import { compileSource, PROTOCOLS, runScenario } from '../../scenario/index.ts';
import type { ScenarioDocument } from '../../search/index.ts';
import { isBundled, selectScenarios } from '../inputs/find-scenarios.ts';
import { resolveCodeFile } from '../inputs/module-argument.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { print, printStderr } from '../io/output.ts';
import { catchSignals } from '../io/signals.ts';
import { openInBrowser, writePage } from '../report/page-files.ts';
import { collectPlayground } from '../report/playground-data.ts';
import { toPlaygroundDocument } from '../report/playground-run.ts';
import { describeHashMismatch } from '../runs/hash-mismatch.ts';
import { openRun } from '../runs/open-run.ts';
import { readRunFolder, resolveRunFolder } from '../runs/run-folder.ts';
import { needsCode } from '../runs/service-files.ts';

export interface UiOptions {
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly export?: string;
  readonly port?: number;
  readonly open: boolean;
}

const HOST = '127.0.0.1';
/** A link to the playground keeps working for as long as the port stays the same. */
const DEFAULT_PORT = 7480;
const MAX_PORT = 65_535;

/** Implements `splitbrain ui`, which serves or exports the playground. Returns the exit code. */
export async function ui(paths: readonly string[], options: UiOptions): Promise<number> {
  const opensRun = options.seed !== undefined || options.set !== undefined || paths.some(isRun);
  const start = opensRun ? { start: [prepareRun(paths, options)] } : {};
  const named = opensRun ? [] : selectScenarios(paths);
  const render = (): string => renderPlayground({ ...collectPlayground(named), ...start });
  if (options.export !== undefined) {
    const file = join(options.export, 'index.html');
    writePage(file, render(), 'playground', '--export');
    print(`Playground  ${file}  (open it in a browser, or copy it to any static host)`);
    return EXIT.ok;
  }
  const server = createServer((request, response) => {
    respond(request, response, render);
  });
  const url = `http://${HOST}:${await listen(server, options.port)}/`;
  const signals = catchSignals();
  print(`Playground  ${url}  (press Ctrl-C to stop)`);
  if (options.open) openInBrowser(url);
  await once(signals.signal, 'abort');
  signals.release();
  server.close().closeAllConnections();
  return EXIT.ok;
}

/** Whether an argument is a recorded run or a bundled scenario. Other files are only listed. */
function isRun(arg: string): boolean {
  const folder = resolveRunFolder(arg);
  if (folder !== arg || existsSync(join(folder, 'run.json'))) return true;
  return selectScenarios([arg]).some(({ file }) => isBundled(file));
}

/** This command loads none of the user's code, so it cannot compile a scenario that needs any. */
function usesOwnCode(arg: string): boolean {
  const folder = resolveRunFolder(arg);
  if (existsSync(join(folder, 'run.json')))
    return (readRunFolder(folder).record.modules ?? []).length > 0;
  return (
    resolveCodeFile(arg) !== null || selectScenarios([arg]).some(({ file }) => needsCode(file))
  );
}

/** Returns the scenario that the page opens, after checking that the page can repeat the run. */
function prepareRun(args: readonly string[], options: UiOptions): ScenarioDocument {
  if (args.length !== 1)
    throw new CommandError(
      `got ${args.length} runs: expected one, such as \`splitbrain ui default-faults --seed 27\``,
    );
  if (usesOwnCode(args[0]!))
    throw new CommandError(
      'the playground runs only built-in protocols: use `splitbrain report` for this run',
    );
  const opened = openRun(args[0]!, options.seed, options);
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
