import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { runScenario } from '../../../src/scenario/index.ts';

/** A message and its sender, a power loss of the real node, or a pause in milliseconds. */
export type Line = readonly [from: number, message: object] | 'power loss' | number;

/** The lines of a dialogue are this far apart. An fsync takes a quarter of that. */
const STEP_MS = 4;

/**
 * Runs one real server of three, and plays the others from a script. Returns what the real one
 * sends after each line, in the form of `format`.
 */
export function runDialogue(
  protocol,
  real: number,
  config: object,
  lines: readonly Line[],
  format: (to: number, message) => string,
): string[] {
  let endMs = STEP_MS;
  const startsMs = lines.map((line) => {
    const startMs = endMs;
    endMs += typeof line === 'number' ? line : STEP_MS;
    return startMs;
  });
  const sent = lines.map((): string[] => []);
  const record = (env, message): void => {
    const index = startsMs.findLastIndex((ms) => 1000 * ms <= env.monotonicUs());
    sent[index]?.push(format(env.id, message));
  };
  function* call(env, message) {
    const response = yield* env.call(real, message, 1000 * endMs);
    if (response.ok) record(env, response.message);
  }
  const createPeer = (env) => ({
    onStart() {
      for (const [index, line] of lines.entries())
        if (line[0] === env.id) env.setTimer(String(index), 1000 * startsMs[index]!);
    },
    onTimer(index: string) {
      const [, message] = lines[index];
      if (message.type === 'Begin') env.spawn(call(env, message));
      else env.send(real, message);
    },
    onMessage: (_from, message) => record(env, message),
  });
  const scripted = {
    ...protocol,
    createServer: (context) =>
      context.env.id === real ? protocol.createServer(context) : createPeer(context.env),
  };
  const faults = startsMs
    .filter((_, index) => lines[index] === 'power loss')
    .map((ms) => ({ at: `${ms}ms`, for: '1ms', kind: 'power-loss', target: `n${real + 1}` }));
  const text = JSON.stringify({
    protocol: protocol.name,
    topology: { servers: 3, clients: 1 },
    config,
    network: { latency: '100us' },
    disk: { sync: '1ms', unsynced: 'none' },
    duration: `${endMs}ms`,
    liveness: 'none',
    script: [],
    faults,
  });
  const scenario = compileScenario(text, 'dialogue.yaml', { [protocol.name]: scripted });
  const [crash] = runScenario(scenario, { seed: '1', invariants: false }).failures;
  if (crash !== undefined) throw crash.error;
  return sent.map((messages) => messages.join(', '));
}
