// The service has written this file.
require('node:fs').accessSync('/tmp/started');
require('node:http').get('http://localhost:3000/health', ({ statusCode }) => {
  console.log(`status ${statusCode}`);
  process.exit(statusCode === 200 ? 0 : 1);
});
