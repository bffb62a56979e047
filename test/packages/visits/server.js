// Counts visits with read-modify-write, as in https://github.com/sequelize/sequelize/issues/191.
import express from 'express';

import { Counter } from './model.js';

const app = express();

app.get('/visits', async (request, response) => {
  const counter = await Counter.findByPk(1);
  response.json(counter.value);
});

app.post('/visits', async (request, response) => {
  const counter = await Counter.findByPk(1);
  counter.value += 1;
  await counter.save();
  response.status(201).end();
});

app.listen(3000);
