// Shared code for recording real servers. It starts them on loopback, runs five clients against
// them, and stops them afterwards.
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const HOST = '127.0.0.1';
const CLIENTS = 5;
const OPERATIONS = 12;

const started = [];
const folders = [];

/** Creates an empty temporary folder for a server's data. */
export function dataFolder() {
  folders.push(mkdtempSync(join(tmpdir(), 'splitbrain-recorded-')));
  return folders.at(-1);
}

export function startServer(binary, args) {
  started.push(spawn(binary, args.map(String), { stdio: 'ignore' }));
  return started.at(-1);
}

/** Runs `work`, then kills the servers and removes their data. */
export async function withServers(work) {
  try {
    await work();
  } finally {
    for (const child of started) child.kill('SIGKILL');
    for (const folder of folders) rmSync(folder, { recursive: true, force: true });
  }
}

/** Collects events in order and saves them as JSON Lines. */
export class Recording {
  #lines = [];
  #start = process.hrtime.bigint();

  note(event) {
    const time = Number((process.hrtime.bigint() - this.#start) / 1000n);
    this.#lines.push(`${JSON.stringify({ ...event, time })}\n`);
  }

  save(name) {
    const file = new URL(`../../test/histories/${name}.jsonl`, import.meta.url);
    writeFileSync(fileURLToPath(file), this.#lines.join(''));
  }
}

/**
 * Records five concurrent clients of one register. `connect(number)` returns a client's `read()`,
 * `write(value)` and `cas(from, to)`, and an exception makes the outcome unknown. `halfway` runs
 * after half of the operations. Every value is written once. The last client only reads, and does
 * so alone after `halfway` and at the end, which exposes any lost or stale value.
 */
export async function recordRegister(name, connect, halfway = async () => undefined) {
  const recording = new Recording();
  const clients = Array.from({ length: CLIENTS }, (_, number) => ({
    process: number,
    known: null,
    ...connect(number),
  }));
  const sendRequest = async (client, number, turn) => {
    const fresh = turn * CLIENTS + number + 1;
    const f = number === CLIENTS - 1 ? 'read' : ['write', 'read', 'cas'][(turn + number) % 3];
    const value = { read: null, write: fresh, cas: [client.known, fresh] }[f];
    const event = { process: client.process, f, key: 'x' };
    recording.note({ ...event, type: 'invoke', value });
    try {
      if (f === 'read') client.known = await client.read();
      if (f === 'write') await client.write(fresh);
      if (f === 'cas' && !(await client.cas(client.known, fresh)))
        recording.note({ ...event, type: 'fail', value, error: 'compare' });
      else recording.note({ ...event, type: 'ok', value: f === 'read' ? client.known : value });
    } catch {
      recording.note({ ...event, type: 'info', value, error: 'no answer' });
      // After an unknown outcome, the client continues as a new process.
      client.process += CLIENTS;
    }
  };
  const work = (from, to) =>
    Promise.all(
      clients.map(async (client, number) => {
        for (let turn = from; turn < to; turn += 1) await sendRequest(client, number, turn);
      }),
    );
  const readAlone = () => sendRequest(clients.at(-1), CLIENTS - 1, OPERATIONS);
  await work(0, OPERATIONS / 2);
  await halfway();
  await readAlone();
  await work(OPERATIONS / 2, OPERATIONS);
  await readAlone();
  recording.save(name);
}
