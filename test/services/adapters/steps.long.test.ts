import { expect, it } from 'vitest';

import { replayStory, toFailedRun } from '../../../src/report/replay-story.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { createPastSection } from '../../../src/report/text/past-lines.ts';
import { formatScreen } from '../../../src/report/text/screen.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { factText } from '../../../src/util/index.ts';
import { runOperations, writeAdapter } from './operations.ts';

async function explain(adapter, options) {
  const result = await runOperations(adapter, {
    network: { latency: '1ms' },
    disk: { sync: '1ms', unsynced: 'none' },
    ...options,
  });
  const past = await onNextMacrotask(() => replayStory(toFailedRun(result, { seed: '1' })));
  const texts = past.steps.map(({ text }) => factText(text));
  const find = (pattern) => past.steps[texts.findIndex((text) => pattern.test(text))];
  return { result, past, find, text: texts.join('\n'), why: (past.why ?? []).map(factText).join() };
}

const write = (at, value, server = 'n1') => ({
  at,
  client: 'c1',
  do: 'write',
  key: 'x',
  value,
  choices: { server },
});
const read = (at, server = 'n1') => ({
  at,
  client: 'c1',
  do: 'read',
  key: 'x',
  choices: { server },
});

// The enum makes the compiled lines differ from those of the source.
const UNSYNCED_STORE = `import fs from 'node:fs';
enum Encoding { Text = 'utf8' }
interface Request { key: string; value: number }
export function server({ directory }: { directory: string }) {
  const path = (key: string) => directory + '/' + key;
  const save = (key: string, value: number) => fs.writeFileSync(path(key), String(value));
  return {
    read: ({ key }: Request) => (fs.existsSync(path(key)) ? Number(fs.readFileSync(path(key), Encoding.Text)) : null),
    async write({ key, value }: Request) {
      save(key, value);
      await new Promise((resolve) => setTimeout(resolve, 1));
      return undefined;
    },
  };
}`;

it('names the lines of a reply and of the write that was not yet durable', async () => {
  const { past, find } = await explain(
    { contract: 'store', entry: writeAdapter(UNSYNCED_STORE, 'store.ts'), servers: 1 },
    {
      script: [write('100ms', 7), read('600ms')],
      faults: [
        { id: 'harmless', at: '20ms', kind: 'pause', target: 'n1', for: '10ms' },
        { id: 'cut', at: '500ms', kind: 'power-loss', target: 'n1', for: '10ms' },
      ],
    },
  );
  expect(past.faults).toEqual(['cut']);
  expect(find(/cut power/)).toMatchObject({ isRequired: true, faultId: 'cut' });
  expect(find(/pause/)).toBeUndefined();
  expect(find(/invokes write/).isRequired).toBe(true);
  expect(find(/invokes write/).site).toBeUndefined();
  expect(find(/writes `7` to x/).origins).toEqual([['store.ts:6', 'store.ts:10']]);
  expect(find(/sends ClientReply\(type=ok\)/).origins).toEqual([['store.ts:12']]);
  expect(past.why.map(factText)).toEqual([
    expect.stringMatching(
      /n1 sent ClientReply.* \(store\.ts:12\) before its change to x \(store\.ts:6 < store\.ts:10\) was durable/,
    ),
  ]);
  expect(past.steps.filter(({ isDeciding }) => isDeciding)).toEqual([]);
});

it('does not blame a lost write that the failure does not need', async () => {
  const entry = writeAdapter(`import fs from 'node:fs';
export function server({ directory }) {
  const values = {};
  return {
    read: ({ key }) => values[key] ?? null,
    write({ key, value }) {
      fs.appendFileSync(directory + '/statistics', 'one more write');
      values[key] = value;
    },
  };
}`);
  const { why, text } = await explain(
    { contract: 'store', entry, servers: 1 },
    {
      script: [write('100ms', 7), read('600ms')],
      faults: [{ at: '500ms', kind: 'power-loss', target: 'n1', for: '10ms' }],
    },
  );
  expect(text).toContain('the file statistics is gone');
  expect(why).toBe('');
});

it('names a write that was requested but had not begun', async () => {
  const entry = writeAdapter(`import fs from 'node:fs';
export function server({ directory }) {
  const path = directory + '/x';
  return {
    read: () => (fs.existsSync(path) ? Number(fs.readFileSync(path, 'utf8')) : null),
    write({ value }) {
      fs.promises.writeFile(path, String(value));
    },
  };
}`);
  const { why } = await explain(
    { contract: 'store', entry, servers: 1 },
    {
      script: [write('100ms', 7), read('600ms')],
      faults: [{ at: '101005us', kind: 'kill', target: 'n1', for: '10ms' }],
    },
  );
  expect(why).toMatch(/\(adapter\.mjs:6\) before a call .*\(adapter\.mjs:7\)/);
});

it('requires the vote that elected a second leader, and not a refused one', async () => {
  const entry = writeAdapter(`
export function server({ name, send, lead }) {
  let hasVoted = false;
  const ask = () => ['n1', 'n2', 'n3'].forEach((peer) => peer !== name && send(peer, { type: 'Ask' }));
  if (name !== 'n3') setTimeout(ask, name === 'n1' ? 200 : 300);
  return {
    receive(from, { type, granted }) {
      if (type === 'Vote' && granted) lead(1);
      if (type !== 'Ask') return;
      send(from, { type: 'Vote', granted: name === 'n3' ? !hasVoted : name === 'n1' });
      hasVoted = true;
    },
    read: () => null,
    write: () => undefined,
  };
}`);
  const { past, find, text } = await explain(
    { contract: 'store', entry, servers: 3 },
    { script: [read('900ms')] },
  );
  expect(find(/^n1 receives Ask from n2; sends Vote\(granted=true\)/).isRequired).toBe(true);
  expect(find(/^n2 receives Vote\(granted=true\) from n1; becomes leader/).isRequired).toBe(true);
  expect(text).not.toContain('granted=false');
  const events = past.steps.map(({ event }) => event);
  expect(events).toEqual(events.toSorted((a, b) => a - b));

  // The steps that the failure needs stay, even if the screen is full.
  const filler = { role: 'headline', format: () => Array.from({ length: 40 }, () => 'x') };
  const screen = formatScreen([filler, createPastSection(past, PLAIN)], PLAIN, false).join('\n');
  expect(screen).toMatch(
    /\d+ [\d.]+ s \* n1 receives Ask from n2.* \[\d\][^]*\[\d\] adapter\.mjs:10/,
  );
});

it('gives no line for a write that waited for its connection, and accepts state()', async () => {
  const entry = writeAdapter(`import net from 'node:net';
export function server() {
  net.createServer((socket) => socket.on('data', (key) => String(key) === 'read' && socket.write('5'))).listen(7000);
  return { state: () => 1 };
}
export function client() {
  const call = (server, text) => new Promise((resolve) => {
    const socket = net.connect(7000, server).on('data', (data) => resolve(Number(data)));
    socket.write(text);
  });
  return { read: ({ server }) => call(server, 'read'), write: ({ server }) => call(server, 'write'), state: () => 1 };
}`);
  const { find, result } = await explain(
    { contract: 'store', entry, servers: 1 },
    { script: [read('100ms')] },
  );
  expect(find(/^c1 sends `read`/).site).toBeUndefined();
  expect(find(/^n1 receives `read`/).site).toBe('adapter.mjs:3');
  expect(result.notes.filter(({ message }) => message.includes('state()'))).toEqual([]);
});

it('tells equal messages as one broadcast only if nothing lies between them', async () => {
  const entry = writeAdapter(`export function server({ send }) {
  return {
    receive() {},
    write() {},
    read() {
      for (const peer of ['n2', 'n3']) send(peer, { type: 'Open' });
      send('n2', { type: 'Close' });
      send('n2', { type: 'Open' });
      return 5;
    },
  };
}`);
  const { text } = await explain(
    { contract: 'store', entry, servers: 3 },
    { script: [read('100ms')] },
  );
  expect(text).toMatch(/sends Open to n2, n3; .*sends Open to n2; /);
});
