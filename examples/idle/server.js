// Calls the stock service over keep-alive connections.
import { Agent, createServer, get } from 'node:http';

const agent = new Agent({ keepAlive: true });

const inStock = () =>
  new Promise((resolve, reject) => {
    get('http://stock:3000/', { agent }, (answer) => answer.on('data', resolve)).on(
      'error',
      reject,
    );
  });

createServer(async (_, response) => {
  try {
    response.end(await inStock());
  } catch (error) {
    response.statusCode = 502;
    response.end(error.code);
  }
}).listen(3000);
