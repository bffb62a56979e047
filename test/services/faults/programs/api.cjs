// Responds with the path of each request. `/file` tries a few file operations.
const fs = require('node:fs');
const http = require('node:http');

const { WORK_MS = '10', START_MS = '0', WARM_MS = '0', SIGTERM = 'drain' } = process.env;

const server = http.createServer((request, response) => {
  if (request.url === '/health') {
    response.writeHead(process.uptime() * 1000 < Number(WARM_MS) ? 503 : 200).end();
    return;
  }
  console.log(`ran ${request.url}`);
  if (request.url === '/file') useFiles();
  setTimeout(() => response.end(request.url), Number(WORK_MS));
});
server.keepAliveTimeout = 0;
setTimeout(() => server.listen(3000), Number(START_MS));
process.on('SIGTERM', () => {
  if (SIGTERM === 'drain') server.close(() => process.exit());
});

fs.writeFileSync('/tmp/old', 'data');

function useFiles() {
  const operations = {
    append: () => fs.appendFileSync('/tmp/old', 'more'),
    overwrite: () => fs.writeFileSync('/tmp/old', 'DATA', { flag: 'r+' }),
    mkdir: () => fs.mkdtempSync('/tmp/folder'),
    create: () => fs.writeFileSync('/tmp/empty', ''),
    delete: () => fs.unlinkSync('/tmp/empty'),
  };
  for (const [name, operation] of Object.entries(operations)) {
    try {
      operation();
    } catch ({ code }) {
      console.log(`${name} ${code}`);
    }
  }
}
