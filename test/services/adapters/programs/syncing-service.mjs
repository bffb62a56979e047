// A service that ends when the fsync at its start fails. With EXIT, it does so by process.exit.
import fs from 'node:fs';
import http from 'node:http';

try {
  fs.writeFileSync('started', 'yes', { flush: true });
} catch (error) {
  if (process.env.EXIT) process.exit(1);
  throw process.env.TYPO ? new TypeError('a mistake in the handler') : error;
}
http.createServer((request, response) => response.end('null')).listen(80);
