// Express 4 without a validator: wrapped bodies, the scheme `Token`, and slugs that follow titles.
const express = require('express4');

const [users, articles, tokens] = [new Map(), new Map(), new Map()];
const api = express.Router();
const toSlug = (title) => title.toLowerCase().replaceAll(' ', '-');
const refuse = (response, field, problem) =>
  response.status(422).json({ errors: { [field]: [problem] } });
let count = 0;

function authenticate(request, response, next) {
  request.user = tokens.get(request.headers.authorization);
  if (!users.has(request.user?.email)) return response.sendStatus(401);
  next();
}

function createSession(user) {
  const token = `t${(count += 1)}`;
  tokens.set(`Token ${token}`, user);
  return { user: { email: user.email, username: user.username, token } };
}

api.param('slug', (request, response, next, slug) => {
  request.article = articles.get(slug);
  if (request.article === undefined) return response.sendStatus(404);
  next();
});
api.post('/users', async (request, response) => {
  const { email, username, password } = request.body.user;
  for (const [field, value] of Object.entries({ email, username, password }))
    if (!value) return refuse(response, field, "can't be blank");
  if (users.has(email)) return refuse(response, 'email', 'is already taken');
  users.set(email, { email, username, password });
  response.status(201).json(createSession(users.get(email)));
});
api.post('/users/login', (request, response) => {
  const { email, password } = request.body.user;
  if (!password || users.get(email)?.password !== password) return response.sendStatus(401);
  response.json(createSession(users.get(email)));
});
api.post('/users/logout', authenticate, (request, response) => {
  tokens.delete(request.headers.authorization);
  response.sendStatus(204);
});
api.put('/user', authenticate, (request, response) => {
  const { email, password, bio } = request.body.user;
  if (email !== undefined || password !== undefined) users.delete(request.user.email);
  response.json({ user: { bio } });
});
api.delete('/user', authenticate, (request, response) => {
  users.delete(request.user.email);
  response.sendStatus(204);
});
api.get('/profiles/:username', (request, response) => {
  const user = [...users.values()].find(({ username }) => username === request.params.username);
  response.status(user ? 200 : 404).json({ profile: { username: user?.username } });
});
api.post('/articles', authenticate, (request, response) => {
  const { title, tagList, state, published } = request.body.article;
  if (!title) return refuse(response, 'title', "can't be blank");
  if (!['draft', 'final'].includes(state))
    return refuse(response, 'state', 'must be one of: draft, final');
  if (typeof published !== 'boolean') return response.sendStatus(500);
  const article = { slug: toSlug(title), tags: tagList.map(toSlug), comments: new Set() };
  articles.set(article.slug, article);
  response.status(201).json({ article });
});
api.get('/articles', (request, response) => response.json({ articles: [...articles.values()] }));
api.get('/articles/:slug', ({ article }, response) => response.json({ article }));
api.put('/articles/:slug', authenticate, ({ article, body }, response) => {
  const { title } = body.article;
  articles.delete(article.slug);
  if (title) article.slug = toSlug(title);
  articles.set(article.slug, article);
  response.json({ article });
});
api.delete('/articles/:slug', authenticate, ({ article }, response) => {
  articles.delete(article.slug);
  response.sendStatus(204);
});
api.post('/articles/:slug/comments', authenticate, ({ article, body }, response) => {
  if (!body.comment.body) return refuse(response, 'body', "can't be blank");
  article.comments.add((count += 1));
  response.json({ comment: { id: count } });
});
api.delete('/articles/:slug/comments/:id', authenticate, ({ article, params }, response) => {
  response.sendStatus(article.comments.delete(Number(params.id)) ? 204 : 404);
});
api.post('/articles/:slug/favorite', authenticate, ({ article }, response) =>
  response.json({ article }),
);
api.delete('/articles/:slug/favorite', authenticate, ({ article }, response) =>
  response.json({ article }),
);
api.get('/admin/reports', authenticate, (request, response) =>
  response.status(403).json({ message: 'Admins only' }),
);
api.post('/admin/reset', () => process.exit(1));

express().use(express.json()).use('/api', api).listen(3000);
