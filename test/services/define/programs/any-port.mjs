// Listens on a port that the kernel chooses, which differs after a restart.
import { createServer } from 'node:http';

createServer((_request, response) => response.end('here')).listen(0);
