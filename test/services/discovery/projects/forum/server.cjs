// Koa with a parser for forms only, and a token in a header of its own.
const { Router } = require('@koa/router');
const Koa = require('koa');
const { parse } = require('node:querystring');
const { text } = require('node:stream/consumers');

const [passwords, topics] = [new Map(), []];
const router = new Router({ prefix: '/v1' });
router.post('/signup', ({ form, response }) => {
  for (const field of ['username', 'password'])
    if (!form[field])
      return Object.assign(response, { status: 400, body: { message: `${field} is required` } });
  passwords.set(form.username, form.password);
  response.body = { jwt: form.username };
});
router.use((context, next) =>
  passwords.has(context.get('x-auth-token')) ? next() : context.throw(401),
);
router.post('/topics', (context) => {
  context.assert(context.form.subject, 400, 'subject is required');
  context.assert(
    context.form.subject.length >= 20,
    400,
    'subject must have at least 20 characters',
  );
  context.body = { topicId: topics.push(context.form.subject) };
});
router.get('/topics/:topicId', (context) => {
  context.body = { subject: topics[context.params.topicId - 1] ?? context.throw(404) };
});

new Koa()
  .use(async (context, next) => {
    context.form = parse(await text(context.req));
    await next();
  })
  .use(router.routes())
  .listen(3000);
