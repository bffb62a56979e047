import {
  getFaultDefinition,
  type Fault,
  type FaultAction,
  type FaultEnd,
} from '../../sim/index.ts';
import { expandClusterTarget } from './cluster-targets.ts';
import { checkFaultRequirements } from './fault-requirements.ts';
import type { StartConditionCompiler } from './start-condition.ts';
import { readValue } from './read-values.ts';
import { adviseAdding, type Names } from './target.ts';
import type { Problems } from '../spec/problems.ts';
import type { FaultEntry } from '../spec/schema.ts';
import { type Path } from '../../util/index.ts';
import { parseDurationUs } from '../spec/units.ts';

const COMMON_KEYS = new Set(['id', 'at', 'when', 'after', 'for', 'until', 'kind', 'mayMiss']);

/** Compiles the entries of the `faults` list, and reports invalid ones. */
export class FaultCompiler {
  readonly #names: Names;
  readonly #problems: Problems;
  readonly #moments: StartConditionCompiler;

  constructor(names: Names, problems: Problems, moments: StartConditionCompiler) {
    this.#names = names;
    this.#problems = problems;
    this.#moments = moments;
  }

  fault(entry: FaultEntry, path: Path): Fault {
    this.#checkKeys(entry, path);
    if (entry.for !== undefined && entry.until !== undefined)
      this.#problems.add(path, 'has both `for` and `until`', 'keep one of them', 'until');
    const start = this.#moments.compile(entry, path, entry.id);
    let end: FaultEnd = null;
    if (entry.for !== undefined) end = { forUs: parseDurationUs(entry.for) };
    else if (typeof entry.until === 'string')
      end = { until: { atUs: parseDurationUs(entry.until) } };
    else if (entry.until !== undefined)
      end = { until: this.#moments.compile(entry.until, [...path, 'until'], entry.id) };
    const action = this.#compileAction(expandClusterTarget(entry, this.#names.clusters), path);
    const fault = { id: entry.id, start, end, action };
    this.#checkLength(fault, path);
    // A missing target has been reported, and the requirements would read it.
    if (
      !Object.entries<unknown>(action).some(
        ([key, value]) => key === 'target' && value === undefined,
      )
    )
      checkFaultRequirements(fault, this.#names, this.#problems, path);
    return fault;
  }

  #checkLength({ start, end, action }: Fault, path: Path): void {
    if (end === null) return;
    if ('forUs' in end) {
      if (end.forUs === 0 && getFaultDefinition(action.kind).atOnce !== true)
        this.#problems.add(
          path,
          'the fault lasts 0s, so it can have no effect',
          'set a longer duration',
          'for',
        );
    } else if ('atUs' in end.until && 'atUs' in start && end.until.atUs <= start.atUs)
      this.#problems.add(
        path,
        'the fault ends before it starts',
        'write a later time, or use `for` to set a duration',
        'until',
      );
  }

  #checkKeys(entry: FaultEntry, path: Path): void {
    const { keys, oneOf, leastServers = 1 } = getFaultDefinition(entry.kind);
    const allowed = Object.keys(keys);
    for (const key of Object.keys(entry))
      if (!COMMON_KEYS.has(key) && !allowed.includes(key))
        this.#problems.add(
          path,
          `a ${entry.kind} fault has no key "${key}"`,
          allowed.length === 0 ? 'remove it' : `its keys are: ${allowed.join(', ')}`,
          key,
        );
    for (const [name, { fallback, isOmittable }] of Object.entries(keys))
      if (fallback === undefined && isOmittable !== true && !(name in entry))
        this.#problems.add(path, `a ${entry.kind} fault needs "${name}"`, 'add this key', 'kind');
    if (entry.onRequest === true && entry.duplicate === undefined)
      this.#problems.add(
        path,
        '`onRequest` applies only to copies',
        'add `duplicate`',
        'onRequest',
      );
    const { linked } = this.#names;
    // The nemesis may generate a fault that the topology is too small for. Its schedule is stored
    // with `mayMiss`, and must compile.
    if (linked.length < leastServers && entry.mayMiss !== true)
      this.#problems.add(
        path,
        `a ${entry.kind} partition needs at least ${leastServers} servers, and there are ${linked.length}`,
        `choose another kind, or ${adviseAdding('servers')}`,
        'kind',
      );
    if (oneOf !== undefined && !oneOf.some((key) => key in entry))
      this.#problems.add(
        path,
        `this ${entry.kind} fault has no effect`,
        `add one of ${oneOf.join(', ')}`,
        'kind',
      );
  }

  /**
   * If a required key is missing, {@link #checkKeys} has reported it and the result is never used.
   */
  #compileAction(entry: FaultEntry, path: Path): FaultAction {
    const beginsUs = entry.at === undefined ? this.#names.endUs : parseDurationUs(entry.at);
    const written = entry as Readonly<Record<string, unknown>>;
    const fields = Object.entries(getFaultDefinition(entry.kind).keys).flatMap(([name, key]) => {
      const context = {
        path: [...path, name],
        names: this.#names,
        problems: this.#problems,
        beginsUs,
      };
      const value = written[name];
      if (value === undefined) return key.isOmittable === true ? [] : [[key.field, key.fallback]];
      return [[key.field, readValue(key, value, context)]];
    });
    return { kind: entry.kind, ...Object.fromEntries(fields) } as FaultAction;
  }
}
