// Port 3001 streams every job of the log, and then each new one, as server-sent events.
const { createServer } = require('node:http');
const log = require('../../common/job-log.cjs');

require('../../common/serve.cjs')({ 'POST /jobs': (job) => log.add(job) });

createServer((request, response) => {
  response.writeHead(200, { 'content-type': 'text/event-stream' }).flushHeaders();
  const send = (job) => response.write(`data: ${job}\n\n`);
  log.list().forEach(send);
  log.on('job', send);
  response.on('close', () => log.off('job', send));
}).listen(3001);
