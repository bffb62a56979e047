// Runs one `net` test case as a standalone program, and logs its events to stdout.
import * as net from 'node:net';

import { cases } from './cases.ts';

cases[process.argv[2]!]!({
  net,
  log: (line) => {
    console.log(line);
  },
  later: (delayMs, action) => setTimeout(action, delayMs),
  opened: () => undefined,
});
