// A program of its own: one story on Node's `net`, told on the standard output.
import * as net from 'node:net';

import { stories } from './stories.ts';

stories[process.argv[2]!]!({
  net,
  log: (line) => {
    console.log(line);
  },
  later: (delayMs, action) => setTimeout(action, delayMs),
  opened: () => undefined,
});
