import express from 'express';

const passwords = new Map();
const app = express().use(express.json());
app.post('/register', ({ body: { username, password } }, response) => {
  passwords.set(username, password);
  response.status(201).json({ username });
});
app.post('/login', ({ body: { username, password } }, response) => {
  if (!password || passwords.get(username) !== password) response.sendStatus(401);
  else response.json({ token: `token-of-${username}` });
});
app.listen(3000);
