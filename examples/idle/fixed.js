// The fixed service: it retries an idempotent request on a new connection.
import { Agent, createServer, get } from 'node:http';

const agent = new Agent({ keepAlive: true });

const ask = (options, tries = 3) =>
  new Promise((resolve, reject) => {
    const request = get('http://stock:3000/', options, (answer) => answer.on('data', resolve));
    request.on('error', (error) => {
      if (error.code === 'ECONNRESET' && tries > 1) resolve(ask({ agent: false }, tries - 1));
      else reject(error);
    });
  });

createServer(async (_, response) => {
  try {
    response.end(await ask({ agent }));
  } catch (error) {
    response.statusCode = 502;
    response.end(error.code);
  }
}).listen(3000);
