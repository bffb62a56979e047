// A ShareDB client has one document open, and edits it for each request.
import { createServer } from 'node:http';
import { promisify } from 'node:util';
import ShareDB from 'sharedb';
import mongo from 'sharedb-mongo';

const { MONGODB_URL, HOST, PORT = 3000 } = process.env;
const doc = new ShareDB({ db: mongo(MONGODB_URL) }).connect().get('docs', 'a');
const run = (method, ...args) => promisify(doc[method]).call(doc, ...args);

async function edit() {
  await run('fetch');
  if (doc.type === null) await run('create', { edits: 0 });
  else await run('submitOp', [{ p: ['edits'], na: 1 }]);
}

doc.on('error', ({ message }) => console.error(message));
createServer((_request, response) => {
  edit().then(
    () => response.end('ok'),
    ({ message }) => response.writeHead(500, { 'content-type': 'text/plain' }).end(message),
  );
}).listen(PORT, HOST);
