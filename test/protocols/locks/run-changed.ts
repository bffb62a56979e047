import { defineProtocol, getProtocolOptions } from '../../../src/protocols/index.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { acceptRisks } from '../run-text.ts';

/** Runs a scenario with some classes of its protocol replaced. */
export function runChanged(name: string, classes: object, lines: string, seed = '1') {
  const { nodes, ...options } = getProtocolOptions(PROTOCOLS[name]!);
  const changed = defineProtocol({
    ...options,
    nodes: { ...nodes, classes: { ...nodes.classes, ...classes } },
  });
  return runScenario(
    compileScenario(acceptRisks(`protocol: ${name}\n${lines}`), 't.yaml', { [name]: changed }),
    { seed },
  );
}
