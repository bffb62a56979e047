// Adds a mail job to the queue for each request.
const { createServer } = require('node:http');
const { text } = require('node:stream/consumers');
const { Queue } = require('bullmq');

const queue = new Queue('mails', { connection: { host: 'redis' } });

createServer(async (request, response) => {
  await queue.add('mail', { to: await text(request) });
  response.end('queued');
}).listen(80);
