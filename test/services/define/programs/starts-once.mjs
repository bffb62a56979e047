// Exits if a lock file exists, so it cannot restart after a kill.
import { existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

if (existsSync('lock')) process.exit(1);
writeFileSync('lock', '');
createServer((_request, response) => response.end('here')).listen(3000);
