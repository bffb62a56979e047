import { expect, test } from 'vitest';

import { describeRow } from '../../../src/report/text/describe-row.ts';
import { runScenarioAsync } from '../../../src/scenario/runner/run.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import type { AdapterOptions } from '../../../src/services/adapters/options.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { Kind } from '../../../src/sim/index.ts';
import { writeAdapter, type Options } from './operations.ts';

async function listRows(
  source: string,
  adapter: Partial<AdapterOptions> = {},
  options: Options = {},
): Promise<string[]> {
  const { scenario, protocol } = simulation({
    name: 'own',
    adapter: { contract: 'store', entry: writeAdapter(source), timeout: '100ms', ...adapter },
    duration: '500ms',
    faults: [],
    ...options,
  });
  await waitForServices();
  const compiled = compileDocument({ document: scenario, file: 'a', protocols: { own: protocol } });
  const { trace } = (await runScenarioAsync(compiled, { seed: '1', trace: 'full' }, () => true))!;
  const names = [...compiled.servers, ...compiled.clients];
  return Array.from({ length: trace.keptRows() }, (_, index) =>
    describeRow(trace.row(index), names).trim(),
  );
}

const count = (rows: string[], pattern: RegExp): number =>
  rows.filter((row) => pattern.test(row)).length;

const OPERATIONS = 'read: () => null, write() {}, cas: () => false';

test('a write names the file as it is called now', async () => {
  const rows = await listRows(
    `import fs from 'node:fs';
    export function server({ directory }) {
      process.chdir(directory);
      for (const name of ['a', 'b']) fs.mkdirSync(name);
      const file = fs.openSync('a/new', 'w');
      for (const change of [
        () => fs.renameSync('a/new', 'a/vote'),
        () => fs.renameSync('a/vote', 'b/moved'),
        () => fs.renameSync('b', 'c'),
        () => (fs.linkSync('c/moved', 'a/link'), fs.unlinkSync('c/moved')),
        () => (fs.renameSync('a/link', 'a/last'), fs.unlinkSync('a/last')),
      ]) {
        change();
        fs.writeSync(file, 'x');
      }
      return { ${OPERATIONS} };
    }`,
    { servers: 1 },
  );
  expect(rows.flatMap((row) => /file change: write (.*)/.exec(row)?.[1] ?? [])).toEqual([
    'a/vote',
    'b/moved',
    'c/moved',
    'a/link',
    'a/last (deleted)',
  ]);
});

test('only a message that the adapter gets is shown as received', async () => {
  const rows = await listRows(
    `export async function server({ name, send }) {
      if (name === 'n1') await new Promise((resolve) => setTimeout(resolve, 300));
      else setInterval(() => send('n1', { type: 'Ping' }), 50);
      return { receive: () => console.log('got it'), ${OPERATIONS} };
    }`,
    {},
    { network: { duplicate: '30%' } },
  );
  expect(count(rows, /^n1 receives Ping/)).toBe(count(rows, /^n1 prints: got it/));
  expect(rows).toContain('dropped (server() has not returned): Ping from n2 to n1');
  expect(count(rows, /^dropped \(duplicate request\): ClientRequest/)).toBeGreaterThan(0);
  expect(count(rows, /^dropped \(no request.*: ClientReply/)).toBeGreaterThan(0);
});

test('a message that waits for a Maelstrom node is dropped only if the node never gets it', async () => {
  const source = `import { createInterface } from 'node:readline';
    createInterface(process.stdin).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line);
      const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, value: [] };
      const send = () => console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
      setTimeout(send, body.type === 'init' ? 300 : 0);
    });`;
  const adapter = { servers: 1, maelstrom: { workload: 'g-set' } } as const;
  const NOT_SET_UP = /^dropped \(.* init\b/;
  expect(count(await listRows(source, adapter), NOT_SET_UP)).toBe(0);
  const killed = await listRows(source, adapter, {
    faults: [{ at: '250ms', kind: 'kill', target: 'n0', for: '50ms' }],
  });
  expect(count(killed, NOT_SET_UP)).toBeGreaterThan(0);
});

test('the nodes in a nested field of a built-in message have names', () => {
  const payload = { type: 'Append', leaderId: 0, entries: [{ index: 1, voters: [0, 1] }] };
  const send = {
    event: 1,
    timeUs: 0,
    kind: Kind.SEND,
    node: 0,
    peer: 1,
    a: 0,
    digest: 0,
    draws: 0,
  };
  expect(
    describeRow({ ...send, cause: -1, payload }, ['n1', 'n2'], { namesNodes: true, whole: true }),
  ).toBe('  n1 sends Append leaderId=n1 entries=[{"index":1,"voters":["n1","n2"]}] to n2');
});
