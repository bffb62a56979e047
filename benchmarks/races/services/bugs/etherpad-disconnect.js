// A collaborative editor. Edits arrive over a WebSocket, and are applied one at a time.
import { WebSocketServer } from 'ws';

import { createApp, listen } from '../lib/express.js';
import { IS_BUGGY, logError } from '../lib/process.js';
import { connectRedis } from '../lib/redis.js';

const redis = connectRedis();
const sessions = new Map();
let queue = Promise.resolve();

async function loadRevisions(pad, from) {
  return (await redis.lrange(`pad:${pad}`, from, -1)).map((json) => JSON.parse(json));
}

async function applyEdit(socket, session, { baseRevision, position, text }) {
  const disconnect = (error) => {
    logError(error);
    socket.close(1011);
  };
  const missed = await loadRevisions(session.pad, baseRevision).catch(disconnect);
  if (missed === undefined) return;
  for (const other of missed) if (other.position <= position) position += other.text.length;

  const { author } = IS_BUGGY ? sessions.get(socket) : session;
  const json = JSON.stringify({ author, position, text });
  const revision = await redis.rpush(`pad:${session.pad}`, json).catch(disconnect);
  if (revision !== undefined) socket.send(JSON.stringify({ type: 'accepted', revision }));
}

const app = createApp();
app.get('/pads/:pad', async ({ params }, response) => {
  const revisions = await loadRevisions(params.pad, 0);
  const insert = (all, { position, text }) => all.slice(0, position) + text + all.slice(position);
  response.json({ revision: revisions.length, text: revisions.reduce(insert, '') });
});

new WebSocketServer({ server: listen(app) }).on('connection', (socket, request) => {
  const { searchParams } = new URL(request.url, 'http://api');
  const session = { pad: searchParams.get('pad'), author: searchParams.get('author') };
  sessions.set(socket, session);
  socket.on('error', logError).on('close', () => sessions.delete(socket));
  socket.on('message', (data) => {
    queue = queue.then(() => sessions.has(socket) && applyEdit(socket, session, JSON.parse(data)));
  });
});
process.once('SIGTERM', () => sessions.forEach((_session, socket) => socket.close(1001)));
