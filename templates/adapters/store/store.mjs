// A stand-in for your code: a sharded store, in which one server keeps each key in a file.
import { once } from 'node:events';
import fs from 'node:fs';
import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';

const PORT = 7000;

export function startStore({ name, members, directory }) {
  // A process that was killed may have left a rename that is not durable yet.
  sync(directory);
  const execute = ({ key, expected, next }) => {
    if (members[key.charCodeAt(0) % members.length] !== name) return { wrongServer: true };
    const file = `${directory}/${key}.json`;
    const value = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : null;
    if (next === undefined) return { result: value };
    if (expected !== undefined && expected !== value) return { result: false };
    fs.writeFileSync(`${file}.new`, JSON.stringify(next));
    sync(`${file}.new`);
    fs.renameSync(`${file}.new`, file);
    sync(directory);
    return { result: true };
  };
  createServer((socket) => {
    socket.on('error', () => {});
    createInterface(socket)
      .on('error', () => {})
      .on('line', (line) => socket.end(`${JSON.stringify(execute(JSON.parse(line)))}\n`));
  }).listen(PORT);
}

export async function call(host, command) {
  const socket = connect(PORT, host);
  socket.write(`${JSON.stringify(command)}\n`);
  try {
    const [line] = await once(createInterface(socket), 'line');
    return JSON.parse(line);
  } finally {
    socket.destroy();
  }
}

function sync(path) {
  const descriptor = fs.openSync(path);
  fs.fsyncSync(descriptor);
  fs.closeSync(descriptor);
}
