import { readFileSync } from 'node:fs';

import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import type { RunResult } from '../../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';

export interface SeenMark {
  readonly atUs: number;
  readonly node: string;
  readonly name: string;
  readonly detail: Readonly<Record<string, unknown>>;
}

/** Returns the text of a bundled scenario. */
export function readScenario(name: string): string {
  return readFileSync(
    new URL(`../../../../scenarios/zookeeper/${name}.yaml`, import.meta.url),
    'utf8',
  );
}

/** Runs a scenario and collects all marks. */
export function runWithMarks(
  text: string,
  seed: string,
): { readonly result: RunResult; readonly marks: readonly SeenMark[] } {
  const marks: SeenMark[] = [];
  const result = runScenario(compileScenario(text, 'marks.yaml', PROTOCOLS), {
    seed,
    prepare: ({ simulation }) => {
      const { observer } = simulation;
      simulation.observer = {
        ...observer,
        onMark: (node, name, detail) => {
          observer?.onMark?.(node, name, detail);
          const atUs = simulation.nowUs;
          marks.push({ atUs, node: simulation.nameOf(node), name, detail: { ...detail } });
        },
      };
    },
  });
  return { result, marks };
}
