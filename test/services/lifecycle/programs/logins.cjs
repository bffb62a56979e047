// Notes behind one of several logins. `LOGIN` selects it. Every token is random.
const { randomUUID } = require('node:crypto');
const { createServer } = require('node:http');

const { LOGIN } = process.env;
const sessions = new Map();
const passwords = new Map();
const notes = new Map();

function handle({ method, url, headers }, text, response) {
  const isForm = LOGIN === 'form';
  const body = isForm ? Object.fromEntries(new URLSearchParams(text)) : JSON.parse(text || '{}');
  const send = (status, value = {}, more = {}) =>
    response
      .writeHead(status, { 'content-type': 'application/json', ...more })
      .end(JSON.stringify(value));
  const finish = (location, value) => (isForm ? send(302, {}, { location }) : send(201, value));
  const begin = (user) => {
    const session = { id: randomUUID(), token: randomUUID(), user };
    sessions.set(session.id, session);
    if (LOGIN === 'bearer') return session;
    const readable = LOGIN === 'cookie' ? [`XSRF=${session.token}`] : [];
    response.setHeader('set-cookie', [`sid=${session.id}`, ...readable]);
    return session;
  };
  const id =
    LOGIN === 'bearer' ? headers.authorization?.slice(7) : /sid=([\w-]+)/.exec(headers.cookie)?.[1];
  let session = sessions.get(id);
  if (method === 'GET') {
    const { token } = session ?? begin();
    if (url.startsWith('/notes/') && !notes.has(url)) return send(404);
    if (LOGIN === 'json') return send(200, { token });
    if (LOGIN === 'header') return send(200, {}, { 'x-next': token });
    const page = {
      form: `<form><input value="${token}" type=hidden name="_t"><input name="senha" type="password">`,
      meta: `<meta name="guard" content="${token}">`,
      script: `<script>window.guard = '${token}';</script>`,
    };
    return response.writeHead(200, { 'content-type': 'text/html' }).end(page[LOGIN] ?? '<p>');
  }
  if (LOGIN !== 'bearer' && (!session || session.token !== (isForm ? body._t : headers['x-guard'])))
    return send(403, { message: 'Invalid token' });
  if (url === '/cadastro') return passwords.set(body.usuario, body.senha) && finish('/entrar');
  if (url === '/entrar') {
    if (!body.senha || passwords.get(body.usuario) !== body.senha)
      return isForm ? finish('/entrar') : send(401, { message: 'Unknown user' });
    if (isForm || LOGIN === 'bearer') session = begin();
    session.user = body.usuario;
    return finish('/notes', LOGIN === 'bearer' ? { chave: session.id } : {});
  }
  if (!session?.user) return send(401);
  if (url === '/sair') return sessions.delete(id) && finish('/entrar');
  if (url !== '/notes') return notes.has(url) ? finish(url) : send(404);
  const note = { id: randomUUID(), sent: text };
  notes.set(`/notes/${note.id}`, note);
  finish(`/notes/${note.id}`, note);
}

createServer(async (request, response) => {
  handle(request, Buffer.concat(await request.toArray()).toString(), response);
}).listen(3000);
