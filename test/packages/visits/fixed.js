// The fixed server, in which the database increments the counter atomically.
import express from 'express';

import { Counter } from './model.js';

const app = express();

app.get('/visits', async (request, response) => {
  const counter = await Counter.findByPk(1);
  response.json(counter.value);
});

app.post('/visits', async (request, response) => {
  await Counter.increment('value', { where: { id: 1 } });
  response.status(201).end();
});

app.listen(3000);
