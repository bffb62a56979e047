const express = require('express');
const session = require('express-session');
const RedisStore = require('connect-redis')(session);
const Redis = require('ioredis');

const client = new Redis({ host: 'redis', keepAlive: 5000, maxRetriesPerRequest: null });
client.on('error', require('../../common/log-error.cjs'));

const store = new RedisStore({ client });
const signedIn = (request, response, next) =>
  request.session.user ? next() : response.sendStatus(401);

const server = express()
  .use(express.json({ strict: false }))
  .use(session({ store, secret: 'test', resave: false, saveUninitialized: false }))
  .post('/login', (request, response) => {
    Object.assign(request.session, { user: request.body, cart: [] });
    response.json('welcome');
  })
  .get('/cart', signedIn, (request, response) => response.json(request.session.cart))
  .post('/cart', signedIn, async (request, response) => {
    try {
      const options = { signal: AbortSignal.timeout(5000) };
      const { price } = await (await fetch('http://catalog/price', options)).json();
      request.session.cart.push({ item: request.body, price });
      response.json('added');
    } catch {
      response.sendStatus(502);
    }
  })
  .post('/logout', (request, response, next) =>
    request.session.destroy((error) => (error ? next(error) : response.json('bye'))),
  )
  .listen(3000);

require('../../common/shutdown.cjs')(() => new Promise((resolve) => server.close(resolve)));
