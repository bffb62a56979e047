import { it } from 'vitest';

import { useCliProcess } from './cli-process.ts';
import { createProject, walkLoop } from './failure-loop.ts';

const cli = useCliProcess();

it.each(['redlock', 'zookeeper', '2pc', 'tcc'])(
  '%s: a known bug passes, a second fails, and both get fixed',
  (name) => walkLoop(cli, createProject(), name),
);
