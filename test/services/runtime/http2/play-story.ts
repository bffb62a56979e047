// A program of its own: one story on Node's `http2`, told on the standard output.
import * as http2 from 'node:http2';
import * as https from 'node:https';
import * as net from 'node:net';

import { stories } from './stories.ts';

stories[process.argv[2]!]!({
  http2,
  https,
  net,
  log: (line) => {
    console.log(line);
  },
  later: (delayMs, action) => setTimeout(action, delayMs),
  opened: () => undefined,
});
