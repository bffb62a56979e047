// A help desk whose staff sign in with a badge and a PIN, which `splitbrain init` cannot guess.

import { createHmac } from 'node:crypto';
import express from 'express';

const PINS = new Map([['B-17', '4711']]);
const sign = (badge) => `${badge}.${createHmac('sha256', 'demo').update(badge).digest('hex')}`;

const tickets = [];
const app = express().use(express.json());

app.post('/sign-in', ({ body: { badge, pin } }, response) => {
  if (PINS.has(badge) && PINS.get(badge) === pin) response.json({ pass: sign(badge) });
  else response.status(401).json({ message: 'Unknown badge or wrong PIN' });
});

app.use((request, response, next) => {
  const pass = request.get('x-pass') ?? '';
  if (pass === sign(pass.split('.')[0])) next();
  else response.sendStatus(401);
});

app.post('/tickets', ({ body: { subject } }, response) => {
  tickets.push({ id: tickets.length + 1, subject });
  response.status(201).json(tickets.at(-1));
});
app.get('/tickets', (request, response) => response.json(tickets));

app.listen(3000);
