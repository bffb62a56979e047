// An AsyncLocalStorage value propagates to all asynchronous work that is started within it.
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { readFile, readFileSync, promises as fs } from 'node:fs';
import { createServer, get } from 'node:http';
import { createServer as listen, connect } from 'node:net';
import { randomBytes } from 'node:crypto';
import { lookup } from 'node:dns';
import { setTimeout as wait } from 'node:timers/promises';

const context = new AsyncLocalStorage();
const tell = (what) => () => console.log(`${what}: ${context.getStore()}`);
const step = () => wait(20);

context.run('timers', () => {
  setTimeout(tell('timeout'), 1);
  const interval = setInterval(() => {
    tell('interval')();
    clearInterval(interval);
  }, 3);
  process.nextTick(tell('tick'));
  queueMicrotask(tell('job'));
});
await step();
context.run('immediate', () => setImmediate(tell('immediate')));
await step();
context.run('file', () => readFile(import.meta.filename, tell('readFile')));
await step();
await context.run('promise', async () => {
  await fs.stat(import.meta.filename);
  tell('stat')();
});
context.run('random', () => randomBytes(8, tell('randomBytes')));
await step();
context.run('name', () => lookup('localhost', tell('lookup')));
await step();

const server = listen((socket) => {
  // Delay the log, because the order of the server's and the client's events is not fixed.
  const store = context.getStore();
  setTimeout(() => console.log(`connection: ${store}`), 5);
  socket.on('data', tell('server reads')).pipe(socket);
});
await new Promise((done) => context.run('server', () => server.listen(0, '127.0.0.1', done)));
const socket = context.run('client', () =>
  connect(server.address().port, '127.0.0.1', tell('connected')),
);
await step();
context.run('writer', () => socket.write('x', tell('written')));
socket.on('data', tell('client reads'));
await step();
context.run('ender', () => socket.end());
socket.on('close', tell('closed'));
await step();
server.close();

const web = createServer((request, response) => {
  tell('request')();
  context.run(request.url, () => {
    setTimeout(() => {
      tell('answer')();
      response.end('hello');
    }, 5);
  });
});
await new Promise((done) => web.listen(0, '127.0.0.1', done));
context.run('asker', () => {
  get({ port: web.address().port, path: '/a', agent: false }, (response) => {
    tell('response')();
    response.on('data', tell('body')).on('end', tell('end'));
  });
});
await step();
await step();
web.close();

const resource = context.run('resource', () => new AsyncResource('TEST'));
resource.runInAsyncScope(tell('resource'));
const emitter = new EventEmitter();
context.run('listener', () => emitter.on('x', AsyncResource.bind(tell('bound'))));
emitter.emit('x');
console.log(readFileSync(import.meta.filename).length > 0, context.getStore());
