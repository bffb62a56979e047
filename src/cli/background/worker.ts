// The worker of `Background`. It runs one job at a time.

import { parentPort } from 'node:worker_threads';

import { NodeOutput } from '../../sim/index.ts';
import { serializeError, type JobMessage, type JobReply } from './background.ts';
import { JOBS } from './jobs.ts';
import { forwardPhases, receiveModules, replyToParent } from '../../search/index.ts';
import { loadUserModule } from '../inputs/module-loader.ts';

// Makes stack traces show TypeScript lines in modules that are loaded from here on.
process.setSourceMapsEnabled(true);

const reply: (message: JobReply) => void = replyToParent;

async function start(): Promise<void> {
  NodeOutput.isEchoed = false;
  // The main thread has already accepted these files.
  for (const file of receiveModules()) await loadUserModule(file, () => undefined);
  parentPort!.on('message', runJob);
}

function runJob({ name, input }: JobMessage): void {
  const job = JOBS[name] as (input: unknown, onPart: (part: unknown) => void) => Promise<unknown>;
  forwardPhases();
  job(input, (part) => {
    reply({ part });
  }).then(
    (value) => {
      reply({ value });
    },
    (error: unknown) => {
      reply({ error: serializeError(error) });
    },
  );
}

void start();
