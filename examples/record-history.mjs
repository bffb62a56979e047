// Runs a real key-value server on this machine and records the operations of four clients.
// Usage: node record-history.mjs history.jsonl [stale]
// With `stale`, reads come from a replica that lags by one write.
import { appendFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [file = 'history.jsonl', fault] = process.argv.slice(2);
const values = new Map();
const copy = new Map();

const server = createServer(async (request, response) => {
  const key = request.url.slice(1);
  if (request.method === 'PUT') {
    let text = '';
    for await (const part of request) text += part;
    copy.set(key, values.get(key));
    values.set(key, JSON.parse(text));
    response.end();
  } else response.end(JSON.stringify((fault === 'stale' ? copy : values).get(key) ?? null));
});

let written = 0;
async function ask(client, url, key) {
  const write = Math.random() < 0.5;
  // Written values are unique, so a read identifies the write that it saw.
  const asked = { client, op: write ? 'write' : 'read', key };
  if (write) asked.value = written += 1;
  const start = performance.now();
  try {
    const body = write ? { method: 'PUT', body: JSON.stringify(asked.value) } : {};
    const answer = await fetch(`${url}/${key}`, { ...body, signal: AbortSignal.timeout(1_000) });
    const text = await answer.text();
    if (!write) asked.value = JSON.parse(text);
    return { ...asked, start, end: performance.now() };
  } catch (error) {
    // Without a response the outcome is unknown, which an operation without `end` expresses.
    return { ...asked, start, error: String(error) };
  }
}

server.listen(0, '127.0.0.1', async () => {
  const url = `http://127.0.0.1:${server.address().port}`;
  writeFileSync(file, '');
  const clients = [1, 2, 3, 4].map(async (client) => {
    for (let turn = 0; turn < 50; turn += 1) {
      const operation = await ask(client, url, 'xy'[turn % 2]);
      appendFileSync(file, `${JSON.stringify(operation)}\n`);
    }
  });
  await Promise.all(clients);
  server.close();
});
