// Two ShareDB clients have one document open: one edits it, and the other catches up on request.
import { createServer } from 'node:http';
import { promisify } from 'node:util';
import ShareDB from 'sharedb';
import mongo from 'sharedb-mongo';

const { MONGODB_URL, HOST, PORT = 3000 } = process.env;
const backend = new ShareDB({ db: mongo(MONGODB_URL) });
const [writer, reader] = [backend.connect(), backend.connect()].map((one) => one.get('docs', 'a'));
const run = (doc, method, ...args) => promisify(doc[method]).call(doc, ...args);

async function edit() {
  await run(writer, 'fetch');
  if (writer.type === null) await run(writer, 'create', { edits: 0 });
  else await run(writer, 'submitOp', [{ p: ['edits'], na: 1 }]);
}

for (const doc of [writer, reader]) doc.on('error', ({ message }) => console.error(message));
createServer(({ method }, response) => {
  (method === 'POST' ? edit() : run(reader, 'fetch')).then(
    () => response.end('ok'),
    ({ message }) => response.writeHead(500, { 'content-type': 'text/plain' }).end(message),
  );
}).listen(PORT, HOST);
