// NODE_OPTIONS loads this into each process and thread of a test. It adds their work to the log that
// measure-file.ts reads.
const { subscribe } = require('node:diagnostics_channel');
const { closeSync, openSync, writeSync } = require('node:fs');

// Most tests end before V8's top compiler pays off, and the gate has no idle processor for it.
if (require('node:worker_threads').isMainThread)
  require('node:v8').setFlagsFromString('--invocation-count-for-turbofan=60000');

// The default number of workers follows this, and with it the count of threads.
require('node:os').availableParallelism = () => 2;
require('node:module').syncBuiltinESMExports();

/** A thread can be terminated at any time, so nothing waits for its end. */
const BATCH = { events: 1_000, programs: 1, processes: 1 };
const pending = { events: 0, programs: 0, processes: 0 };
// The environment and `fs` are out of reach during a simulation.
const { env } = process;

function count([kind, amount]) {
  pending[kind] += amount;
  if (pending[kind] < BATCH[kind] || env.SPLITBRAIN_TEST_WORK_LOG === undefined) return;
  try {
    const log = openSync(env.SPLITBRAIN_TEST_WORK_LOG, 'a');
    writeSync(log, `${kind} ${pending[kind]}\n`);
    closeSync(log);
  } catch {
    // Some tests take away the permission to write.
  }
  pending[kind] = 0;
}

subscribe('splitbrain:work', count);
count(['processes', 1]);
