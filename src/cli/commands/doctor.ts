import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

import { isTestedRelease } from '../../services/node-internals/index.ts';
import { describeSelfTestFailure, runSelfTest } from '../../services/runtime/index.ts';
import { EXIT } from '../io/exit-codes.ts';
import { readText } from '../inputs/find-scenarios.ts';
import { print } from '../io/output.ts';
import { runHash, type HashJob } from '../doctor/run-hash-worker.ts';
import { describeDivergence, plantAmbientClock, plantOrderLeak } from '../doctor/self-test.ts';
import { packageVersion } from '../../report/index.ts';
import { packagePath, workerPath } from '../../util/index.ts';

interface Finding {
  readonly name: string;
  readonly ok: boolean;
  readonly detail: string;
}

const SCENARIO = packagePath('scenarios/raft/default-faults.yaml');
const WORKER = workerPath('run-hash');

/**
 * Implements `splitbrain doctor`, which tests determinism and runs the service self-test. Returns
 * the exit code.
 */
export async function doctor(options: { readonly json?: boolean }): Promise<number> {
  const job: HashJob = { text: readText(SCENARIO), file: 'default-faults.yaml', seed: 'doctor' };
  const hash = runHash(job);
  const compareHash = (name: string, other: string): Finding => ({
    name,
    ok: other === hash,
    detail: other === hash ? hash : `expected ${hash}, got ${other}`,
  });
  runHash({ ...job, seed: 'another' });
  const again = runHash(job);
  const worker = new Worker(WORKER, { workerData: job });
  const [inThread] = (await once(worker, 'message')) as [string];
  await worker.terminate();
  const inProcess = execFileSync(process.execPath, [WORKER, '--hash-job', JSON.stringify(job)], {
    encoding: 'utf8',
  });
  const clock = plantAmbientClock();
  const leak = plantOrderLeak();
  const findings: Finding[] = [
    {
      name: 'version',
      ok: true,
      detail: `splitbrain ${packageVersion()}, Node ${process.version}`,
    },
    compareHash('same seed again in this process, after a different seed', again),
    compareHash('same seed in a worker thread', inThread),
    compareHash('same seed in a fresh process', inProcess),
    {
      name: "a call to the host's Date.now is rejected",
      ok: clock !== null,
      detail: clock === null ? 'the call was not rejected' : formatTopFrames(clock),
    },
    {
      name: 'planted non-determinism is located',
      ok: leak !== null,
      detail:
        leak === null
          ? 'the two different runs were reported as equal'
          : describeDivergence(leak, ['n1', 'n2', 'n3']),
    },
  ];
  const services = checkServices();
  const isDeterministic = findings.every(({ ok }) => ok);
  findings.push(services);
  if (options.json === true) print(JSON.stringify({ findings, hash }, null, 2));
  else
    for (const { name, ok, detail } of findings) {
      print(`${ok ? '✓' : '✗'} ${name}`);
      print(`    ${detail}`);
    }
  if (!isDeterministic) return EXIT.nondeterministic;
  return services.ok ? EXIT.ok : EXIT.inconclusive;
}

function checkServices(): Finding {
  const name = 'services run on this Node.js release';
  const failure = runSelfTest();
  if (failure !== null) return { name, ok: false, detail: describeSelfTestFailure(failure) };
  const caveat = isTestedRelease(process.version)
    ? ''
    : `, but splitbrain was not tested on Node.js ${process.version}`;
  return { name, ok: true, detail: `the self-test passed${caveat}` };
}

function formatTopFrames(error: Error): string {
  const frames = (error.stack ?? '').split('\n').slice(1, 3);
  return [error.message, ...frames.map((frame) => frame.trim())].join('\n    ');
}
