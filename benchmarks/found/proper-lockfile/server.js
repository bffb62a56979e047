// Tries to take the lock that the path names, and keeps it. Responds with 200 if it has.
import { createServer } from 'node:http';
import lockfile from 'proper-lockfile';

const { LOCKS, HOST, PORT = 3000 } = process.env;
const options = { realpath: false, stale: 5000, onCompromised: () => undefined };

createServer(({ url }, response) => {
  lockfile.lock(LOCKS + url, options).then(
    () => response.end(),
    () => response.writeHead(409).end(),
  );
}).listen(PORT, HOST);
