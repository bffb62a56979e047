// Runs suites in child processes, because a mutant may loop forever or exhaust the heap.
import { fork } from 'node:child_process';

/** The watchdog's signal, and V8's when the heap is full. */
const HANG_SIGNALS = ['SIGALRM', 'SIGABRT'];

/** A mutant can make every run end at the event limit, which is slow and only inconclusive. */
const MAX_SEARCH_CPU_MS = 90_000;

export class SuiteRunner {
  #args;
  #child = null;
  #pending = null;

  constructor(bundle, mutantId) {
    this.#args = [bundle.path, ...(mutantId === undefined ? [] : [String(mutantId)])];
  }

  /** Calls a method of suite-process.mjs. If that ends the process, the reply has a `failure`. */
  call(method, argument) {
    this.#child ??= this.#start();
    return new Promise((resolve, reject) => {
      this.#pending = { resolve, reject };
      this.#child.send({ method, argument });
    });
  }

  /** Runs a seed without a mutant or a bug. A failure there would make any result meaningless. */
  async runCorrect(suite, seed) {
    const reply = await this.call('run', { suite, seed });
    if (reply.failure === undefined) return reply;
    throw new Error(
      `the unchanged code fails (${Object.values(reply.failure).join(': ')}): fix \`splitbrain fuzz ${suite} --seeds ${seed}..${seed}\` first`,
    );
  }

  /** Runs the same check for the goals of a campaign. */
  async requireGoals(tallies) {
    const [missed] = await this.call('listMissedGoals', tallies);
    if (missed)
      throw new Error(`the unchanged code misses a goal of ${missed.scenario}: ${missed.goal}`);
  }

  /**
   * Stops at the first run that fails. An inconclusive run finds nothing. `otherGoals` has the goal
   * tallies of the campaign's remaining seeds.
   */
  async search(requests, otherGoals = []) {
    const tallies = [...otherGoals];
    let [runs, inconclusiveRuns, cpuMs, found] = [0, 0, 0, { outcome: 'survived' }];
    for (const request of requests) {
      const reply = await this.call('run', request);
      runs += 1;
      cpuMs += reply.cpuMs ?? 0;
      if (reply.failure !== undefined) {
        found = { ...reply.failure, suite: request.suite, seed: request.seed };
        break;
      }
      tallies.push(reply.goals);
      if (reply.isInconclusive) inconclusiveRuns += 1;
      if (cpuMs > MAX_SEARCH_CPU_MS) {
        found = { outcome: 'abandoned' };
        break;
      }
    }
    if (found.outcome === 'survived' && runs > 0) {
      const [missed] = await this.call('listMissedGoals', tallies);
      if (missed) found = { outcome: 'missed-goal', suite: missed.scenario, goal: missed.goal };
    }
    return { ...found, runs, inconclusiveRuns, cpuMs: Math.round(cpuMs) };
  }

  close() {
    this.#child?.disconnect();
  }

  #start() {
    const child = fork(new URL('suite-process.mjs', import.meta.url), this.#args, {
      execArgv: [
        '--max-old-space-size=2048',
        '--min-semi-space-size=64',
        '--max-semi-space-size=64',
      ],
      stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
    });
    let stderr = '';
    child.stderr.on('data', (data) => (stderr += data));
    child.on('message', (reply) => this.#pending.resolve(reply));
    child.on('close', (_, signal) => {
      this.#child = null;
      const { resolve, reject } = this.#pending;
      const error = /^\w*Error\b.*/m.exec(stderr)?.[0] ?? stderr.slice(0, 300);
      if (HANG_SIGNALS.includes(signal)) resolve({ failure: { outcome: 'hang' } });
      // V8 traps when an array outgrows its limit.
      else if (signal === null || signal === 'SIGTRAP')
        resolve({ failure: { outcome: 'crash', error } });
      else reject(new Error(`${signal} ended a worker: repeat the command to resume`));
    });
    return child;
  }
}

/** Calls `work(item, runner)` for each item. Each worker has a runner without an active mutant. */
export async function distribute(items, bundle, workers, work) {
  const queue = items.values();
  const drain = async () => {
    const runner = new SuiteRunner(bundle);
    for (const item of queue) await work(item, runner);
    runner.close();
  };
  await Promise.all(Array.from({ length: workers }, drain));
}
