import type { Figure } from '../../protocols/kit/protocol.ts';
import { figureText } from '../../scenario/metrics/figure-text.ts';
import { runScenario } from '../../scenario/run/run.ts';
import { changesOf, sweptOver, withChanges } from '../inputs/changed-scenarios.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { loadScenario, selectScenarios } from '../inputs/find-scenarios.ts';
import { print } from '../io/output.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { formatTable } from '../../util/text/table.ts';

export interface SweepOptions {
  /** `network.latency=1ms,10ms,100ms`. */
  readonly over: string;
  readonly figure: readonly string[];
  readonly seeds: number;
  readonly set?: readonly string[];
  readonly json?: boolean;
}

interface Step {
  readonly value: string;
  /** By name, the median over the seeds; absent: no run could measure it. */
  readonly figures: ReadonlyMap<string, Figure>;
}

/** `splitbrain sweep`: one scenario with one of its keys at several values, and where a figure changes the most. */
export function sweep(name: string, options: SweepOptions): number {
  const { key, values } = sweptOver(options.over);
  const entries = selectScenarios([name]);
  if (entries.length > 1)
    throw new CommandError(`"${name}" means ${entries.length} scenarios; name one of them`);
  const progress = new ProgressPrinter('auto', options.json === true);
  const changes = changesOf(options);
  const steps = values.map((value, at): Step => {
    progress.show(`${key} ${value}, ${at + 1} of ${values.length}`);
    const [entry] = withChanges(entries, changes[at]);
    return { value, figures: mediansOf(entry!.file, options) };
  });
  progress.clear();
  const unknown = options.figure.find((figure) => steps.every((step) => !step.figures.has(figure)));
  if (unknown !== undefined)
    throw new CommandError(
      `--figure ${unknown}: no run measured it; \`splitbrain list --figures\` has the names`,
    );
  if (options.json === true) {
    const plain = steps.map(({ value, figures }) => ({ value, figures: [...figures.values()] }));
    print(JSON.stringify({ scenario: name, key, steps: plain }, null, 2));
  } else for (const line of tableOf(key, steps, options.figure)) print(line);
  return 0;
}

function mediansOf(file: string, { seeds, figure }: SweepOptions): ReadonlyMap<string, Figure> {
  const scenario = loadScenario(file);
  const measured = new Map<string, Figure[]>();
  for (let seed = 1; seed <= seeds; seed += 1) {
    const { figures, unsupported } = runScenario(scenario, { seed: String(seed) });
    // The figures of a run that was cut short would look like a result.
    if (unsupported[0] !== undefined)
      throw new CommandError(`seed ${seed}: ${unsupported[0].message}`, EXIT.inconclusive);
    for (const one of figures)
      if (figure.includes(one.name))
        measured.set(one.name, [...(measured.get(one.name) ?? []), one]);
  }
  return new Map(
    [...measured].map(([name, all]) => {
      const sorted = all.toSorted((a, b) => a.value - b.value);
      return [name, sorted[(sorted.length - 1) >> 1]!];
    }),
  );
}

function tableOf(key: string, steps: readonly Step[], figures: readonly string[]): string[] {
  const shown = (figure: Figure | undefined): string =>
    figure === undefined ? '-' : figureText(figure);
  const rows = [
    [key, ...figures],
    ...steps.map((step) => [step.value, ...figures.map((name) => shown(step.figures.get(name)))]),
  ];
  return [
    ...formatTable(rows, { gap: 3 }),
    '',
    ...figures.map((name) => cliffText(key, steps, name)),
  ];
}

/** Between which two values a figure changes the most. */
function cliffText(key: string, steps: readonly Step[], name: string): string {
  const known = steps.filter(({ figures }) => figures.has(name));
  const valueOf = (step: Step): number => step.figures.get(name)!.value;
  let [from, to] = [known[0]!, known[0]!];
  for (const [at, step] of known.entries()) {
    const next = known[at + 1];
    if (next === undefined) break;
    if (Math.abs(valueOf(next) - valueOf(step)) > Math.abs(valueOf(to) - valueOf(from)))
      [from, to] = [step, next];
  }
  if (valueOf(from) === valueOf(to)) return `${name} is the same for all of them.`;
  const [before, after] = [from, to].map((step) => figureText(step.figures.get(name)!));
  return `${name} changes the most between ${key} ${from.value} and ${to.value}: from ${before!} to ${after!}.`;
}
