import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { extendProtocol } from '../../../src/scenario/extend/extend-protocol.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';

export const extend = (protocol, subclass) => extendProtocol(protocol, { name: 'mine', subclass });

export function run(protocol, lines: string, seed = 1) {
  const text = `protocol: ${protocol.name}\nduration: 2s\n${lines}`;
  const scenario = compileScenario(text, 't.yaml', { [protocol.name]: protocol });
  return runScenario(scenario, { seed: String(seed) });
}
