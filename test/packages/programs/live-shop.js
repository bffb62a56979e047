// The service of docs/guides/clients.md. BROKEN makes each of its three features misbehave.
import { createHmac } from 'node:crypto';

import express from 'express';
import { WebSocketServer } from 'ws';

const { BROKEN, WEBHOOK_SECRET } = process.env;
const subscribers = new Set();
const app = express();

app.post('/webhooks', express.raw({ type: 'application/json' }), (request, response) => {
  const secret = BROKEN ? 'another' : WEBHOOK_SECRET;
  const signature = createHmac('sha256', secret).update(request.body).digest('hex');
  response.sendStatus(request.get('x-signature') === signature ? 200 : 401);
});
app.get('/events', (_request, response) => {
  response.writeHead(200, { 'content-type': 'text/event-stream' }).flushHeaders();
  subscribers.add(response.on('close', () => subscribers.delete(response)));
});
app.post('/orders', express.json(), (request, response) => {
  const event = `${BROKEN ? 'event: error\n' : ''}data: ${JSON.stringify(request.body)}\n\n`;
  for (const subscriber of subscribers) subscriber.write(event);
  response.sendStatus(201);
});

const server = app.listen(3000);
new WebSocketServer({ server, path: '/chat' }).on('connection', (socket) => {
  socket.on('error', console.error);
  socket.on('message', (message) => socket.send(BROKEN ? 'garbled' : String(message)));
});
process.once('SIGTERM', () => server.close(() => process.exit()));
