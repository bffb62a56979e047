const { createServer } = require('node:http');
const pino = require('pino');

const logger = pino({
  transport: {
    targets: [{ target: 'pino/file' }, { target: 'pino/file', options: { destination: 'log' } }],
  },
});
createServer((_, response) => {
  logger.info('asked');
  response.end('logged');
}).listen(3000);
