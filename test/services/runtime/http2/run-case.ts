// Runs one `http2` test case as a standalone program, and logs its events to stdout.
import * as http2 from 'node:http2';
import * as https from 'node:https';
import * as net from 'node:net';

import { cases } from './cases.ts';

cases[process.argv[2]!]!({
  http2,
  https,
  net,
  log: (line) => {
    console.log(line);
  },
  later: (delayMs, action) => setTimeout(action, delayMs),
  opened: () => undefined,
});
