// The service for the webhook client of docs/guides/clients.md. BROKEN makes it refuse the signature.
import { createHmac } from 'node:crypto';

import express from 'express';

const { BROKEN, WEBHOOK_SECRET } = process.env;
const app = express();

app.post('/webhooks', express.raw({ type: 'application/json' }), (request, response) => {
  const secret = BROKEN ? 'another' : WEBHOOK_SECRET;
  const signature = createHmac('sha256', secret).update(request.body).digest('hex');
  response.sendStatus(request.get('x-signature') === signature ? 200 : 401);
});

const server = app.listen(3000);
process.once('SIGTERM', () => server.close(() => process.exit()));
