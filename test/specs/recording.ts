import type { ProtocolDefinition } from '../../src/protocols/index.ts';
import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';

/** Some planted bugs cause a storm of messages. */
const MAX_EVENTS = 3_000;

/** A run to record: a scenario without its protocol, a seed, and a planted bug of the servers. */
export interface Run {
  readonly scenario: string;
  readonly seed: number;
  readonly bug?: string;
}

/**
 * Runs a built-in protocol with recording nodes. The monitor is off, so it cannot stop
 * the run. The scenario does not name the bug, because that would add a second run without it.
 */
export function runRecorded(
  name: string,
  { scenario, seed, bug }: Run,
  nodes: Pick<ProtocolDefinition, 'createServer'> & Partial<ProtocolDefinition>,
): void {
  const createServer = (context) => nodes.createServer({ ...context, bug: bug ?? null });
  const recorded = { ...PROTOCOLS[name]!, ...nodes, createServer, name: 'recorded', basedOn: name };
  const compiled = compileScenario(`protocol: recorded\n${scenario}`, 'recorded.yaml', {
    recorded,
  });
  const { failures } = runScenario(compiled, {
    seed: String(seed),
    invariants: false,
    untilEvent: MAX_EVENTS,
  });
  // The simulator turns an exception into a crash, which would hide an error in a recorder.
  for (const { error } of failures) {
    const isFromProtocol = /[/\\]src[/\\]protocols[/\\]/.test(error.stack!.split('\n')[1]!);
    if (bug === undefined || !isFromProtocol) throw error;
  }
}

/** Returns a view of `target` that calls a listener before the method of the same name. */
export function intercept(target: object, listeners: object, fields: object = {}) {
  return new Proxy(target, {
    get(_, key) {
      const value = fields[key] ?? target[key];
      if (typeof value !== 'function') return value;
      return (...args) => {
        listeners[key]?.(...args);
        return value.apply(target, args);
      };
    },
  });
}
