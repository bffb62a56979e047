// Reports refusals and errors in the body, in the form that STYLE names.
import { createServer } from 'node:http';
import { connect } from 'node:net';

const wrap = {
  code: (code, msg, data) => ({ code, msg, data }),
  code200: (code, message, result) => ({ code: code || 200, message, result }),
  errno: (errno, message, data) => (errno ? { errno, message } : { errno, data: data ?? {} }),
  flag: (code, _, data) => ({ ok: code === 0, data }),
  text: (code, message, data) => ({ code: code ? 'NOT_NOW' : 'SUCCESS', message, data }),
  foreign: (zustand, hinweis, daten) => ({ zustand, hinweis, daten }),
}[process.env.STYLE];

const redis = (command) =>
  new Promise((resolve, reject) => {
    const words = command.split(' ').map((word) => `$${word.length}\r\n${word}\r\n`);
    const socket = connect(6379, 'store').setTimeout(3000, () => socket.destroy());
    socket.on('error', reject).on('close', () => reject(new Error('closed')));
    socket.write(`*${words.length}\r\n${words.join('')}`);
    socket.once('data', (data) => {
      const [head, text] = String(data).split('\r\n');
      socket.destroy();
      resolve(head === '$-1' ? null : text || head.slice(1));
    });
  });

const ok = (data = null) => wrap(0, '成功', data);
const REFUSED = wrap(10_001, '请稍后再试', null);
const FAILED = wrap(-1, '系统繁忙', null);
let isDown = false;

const routes = {
  '/value': async () => ok({ value: await redis('GET value') }),
  '/votes': async () => ok({ count: await redis('INCR value') }),
  '/private': async () => REFUSED,
  // The bug: the check and the write are two steps.
  async '/seat'() {
    if (await redis('GET value')) return REFUSED;
    await redis('SET value taken');
    return ok();
  },
  async '/points'() {
    if (!(await redis('SET lock 1 NX EX 30'))) return REFUSED;
    await redis(`SET value ${Number(await redis('GET value')) + 10}`);
    await redis('DEL lock');
    return ok();
  },
  // The bug: nothing clears the mark.
  async '/orders'() {
    if (!isDown) await redis('INCR value').catch(() => (isDown = true));
    return isDown ? FAILED : ok();
  },
};

createServer(async ({ url }, response) => {
  if (url === '/health') return response.end('up');
  const body = await routes[url]().catch(() => FAILED);
  response.setHeader('content-type', 'application/json').end(JSON.stringify(body));
}).listen(3000);
