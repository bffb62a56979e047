// Votes arrive over a WebSocket. The bug: two of them read the same count.
import { WebSocketServer } from 'ws';

import { app, IS_BUGGY, redis, server } from './support.js';

new WebSocketServer({ server }).on('connection', (socket) => {
  let poll = null;
  socket.on('message', async (data) => {
    const message = JSON.parse(data);
    if (message.type === 'join') poll = message.poll;
    else if (IS_BUGGY) await redis.set(poll, Number(await redis.get(poll)) + 1);
    else await redis.incr(poll);
    socket.send(JSON.stringify({ type: 'done' }));
  });
});
app.get('/votes', async (req, res) => res.json({ count: Number(await redis.get('lunch')) }));
