import { Queue, Worker } from 'bullmq';

import { logError } from './process.js';

const connection = { host: 'redis', keepAlive: 5000, socketTimeout: 10_000 };

export function createQueue(name) {
  const backoff = { type: 'fixed', delay: 1000 };
  const defaultJobOptions = { attempts: 30, backoff, removeOnComplete: 100 };
  return new Queue(name, { connection, defaultJobOptions }).on('error', logError);
}

export function startWorker(name, processJob) {
  const recovery = { lockDuration: 5000, stalledInterval: 2000, maxStalledCount: 10 };
  return new Worker(name, processJob, { connection, ...recovery }).on('error', logError);
}
