import { request } from 'node:http';

import { connectRedis } from '../../fault-tolerance/programs/redis-client.mjs';

function sendMail(id) {
  return new Promise((resolve) => {
    request('http://mail/mails', { method: 'POST', agent: false }, resolve)
      .on('error', (error) => {
        console.log(JSON.stringify({ level: 50, pid: 1, msg: error.message, id }));
        resolve(sendMail(id));
      })
      .end(JSON.stringify({ id }));
  });
}

const redis = connectRedis();
try {
  for (;;) {
    const id = (await redis('BRPOP', 'jobs', '1')).split('\r\n')[4];
    if (id !== undefined) (await sendMail(id)).resume();
  }
} catch (error) {
  console.log(error);
  if (process.env.ON_ERROR === 'idle') setInterval(() => undefined, 60_000);
}
