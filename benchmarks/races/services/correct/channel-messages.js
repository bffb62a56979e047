// A team chat. Messages arrive over WebSockets on any replica, and a script numbers and stores each
// once. A member's read marker only moves forward, and gives the number of unread messages.
import { WebSocketServer } from 'ws';

import { createApp, listen } from '../lib/express.js';
import { logError } from '../lib/process.js';
import { connectRedis } from '../lib/redis.js';

const APPEND_ONCE = `
  local known = redis.call('hget', KEYS[2], ARGV[1])
  if known then return tonumber(known) end
  local number = redis.call('rpush', KEYS[1], ARGV[2])
  redis.call('hset', KEYS[2], ARGV[1], number)
  return number`;

const redis = connectRedis();

const app = createApp();
app.get('/members/:member/messages', async ({ params }, response) => {
  const results = await redis
    .multi()
    .lrange('messages', 0, -1)
    .zscore('read', params.member)
    .exec();
  const [messages, marker] = results.map(([error, result]) => {
    if (error) throw error;
    return result;
  });
  const unread = Math.max(0, messages.length - Number(marker));
  response.json({ messages: messages.map((json) => JSON.parse(json)), unread });
});
app.put('/members/:member/read-marker', async ({ params, body }, response) => {
  await redis.zadd('read', 'GT', body.number, params.member);
  response.status(204).end();
});

const sockets = new WebSocketServer({ server: listen(app) }).on('connection', (socket) => {
  socket.on('error', logError).on('message', async (data) => {
    try {
      const { id, author, text } = JSON.parse(data);
      const json = JSON.stringify({ author, text });
      const number = await redis.eval(APPEND_ONCE, 2, 'messages', 'message-ids', id, json);
      socket.send(JSON.stringify({ id, number }));
    } catch (error) {
      logError(error);
      socket.close(1011);
    }
  });
});
process.once('SIGTERM', () => sockets.clients.forEach((socket) => socket.close(1001)));
