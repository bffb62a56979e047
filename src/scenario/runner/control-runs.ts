import { CHECKPOINT_EVENTS } from '../../sim/index.ts';
import { BUG_ACTS } from '../model/property-names.ts';
import { MeasuredRun } from '../run/run-metrics.ts';
import type { PropertyResult, RunResult } from '../run/run-result.ts';
import type { RunOptions } from '../run/run-options.ts';
import { ActiveRun } from './active-run.ts';
import type { Scenario } from '../model/scenario.ts';
import { displayConfigKeys } from '../../util/index.ts';

/** The number of events between two comparisons of the runs' checkpoints. */
const BATCH_EVENTS = 8 * CHECKPOINT_EVENTS;

/**
 * Checks whether each planted bug of a passing run was triggered. It repeats the seed without the
 * bug (a control run): the bug was triggered if the trace hashes differ. A control run stops at the
 * first differing checkpoint, so a bug that triggers early costs little.
 */
export class ControlRuns {
  readonly #result: RunResult;
  readonly #hash: string;
  readonly #options: RunOptions;
  /** The bugs that remain to be compared. The current control run is for the first one. */
  readonly #pending: string[];
  readonly #untriggered: string[] = [];
  #control: ActiveRun | null = null;
  #events = 0;

  /** @param hash The hash at the end of the run, before the resilience checks continued it. */
  constructor(result: RunResult, options: RunOptions, hash: string = result.hash) {
    this.#hash = hash;
    this.#result = result;
    this.#options = options;
    this.#pending = needsControlRun(result, options) ? listBugs(result) : [];
  }

  /** Runs the next batch of events. Returns true once every bug has been compared. */
  advance(): boolean {
    const [bug] = this.#pending;
    if (bug === undefined) return true;
    this.#control ??= this.#createControl(bug);
    this.#events += BATCH_EVENTS;
    const ended = this.#control.advance(this.#events);
    const diverged = this.#hasDiverged(this.#control, ended);
    if (!ended && !diverged) return false;
    if (!diverged) this.#untriggered.push(bug);
    this.#pending.shift();
    this.#control = null;
    this.#events = 0;
    return this.#pending.length === 0;
  }

  /** Returns the run's result with the `bug-acts` property added. */
  getResult(): RunResult {
    const { scenario, properties, world, history } = this.#result;
    if (!needsControlRun(this.#result, this.#options)) return this.#result;
    const untriggered = this.#untriggered;
    const verdict: PropertyResult = {
      name: BUG_ACTS,
      declared: scenario.declared[BUG_ACTS] ?? 'holds',
      verdict: untriggered.length === 0 ? 'holds' : 'vacuous',
      sentence:
        untriggered.length === 0
          ? ''
          : `the planted ${untriggered.length === 1 ? 'bug' : 'bugs'} ${untriggered.join(', ')} ${untriggered.length === 1 ? 'was' : 'were'} never triggered: the correct code produces an identical run.`,
      because: untriggered.map((id) => suggestTrigger(id, scenario)),
      operations: [],
      event: null,
      procedure: 'run without the bug',
    };
    return Object.assign(new MeasuredRun(world, history), this.#result, {
      properties: [...properties, verdict],
    });
  }

  #createControl(bug: string): ActiveRun {
    const { scenario, schedule } = this.#result;
    const others = listBugs(this.#result).filter((other) => other !== bug);
    const { seed, invariants = true, freeze = false } = this.#options;
    return new ActiveRun(
      { ...scenario, bug: others.length === 0 ? null : others.join('+') },
      { seed, invariants, freeze, schedule },
    );
  }

  #hasDiverged({ trace }: ActiveRun, ended: boolean): boolean {
    if (ended) return trace.hash() !== this.#hash;
    const seen = trace.checkpoints();
    const last = seen.at(-1);
    return last !== undefined && this.#result.checkpoints[seen.length - 1]?.hash !== last.hash;
  }
}

function listBugs({ scenario }: RunResult): string[] {
  return scenario.bug === null ? [] : scenario.bug.split('+');
}

/**
 * Returns false if a control run is unnecessary or unreliable: a violation already shows that the
 * bug was triggered, a truncated run may end before the trigger, and a `verdictsOnly` hash omits
 * payloads.
 */
function needsControlRun({ scenario, properties }: RunResult, options: RunOptions): boolean {
  return (
    scenario.bug !== null &&
    options.judgeBug !== false &&
    options.verdictsOnly !== true &&
    options.untilEvent === undefined &&
    properties.every(({ verdict }) => verdict !== 'violated' && verdict !== 'inconclusive')
  );
}

function suggestTrigger(id: string, { subject, config }: Scenario): string {
  const obstacle = subject.findBugObstacle?.(id, config) ?? null;
  if (obstacle !== null)
    return `No fault can trigger ${id}: ${obstacle}. Change \`config:\`, or remove \`bug:\`.`;
  const settings = Object.entries(subject.bugs.find((bug) => bug.id === id)?.setup?.config ?? {})
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}`)
    .join(', ');
  const advice = `Add the faults or operations that trigger ${id} (\`splitbrain mutants\` lists them), or remove \`bug:\`.`;
  if (settings === '') return advice;
  return `${advice} It may also need config: { ${subject.isBuiltIn ? displayConfigKeys(settings) : settings} }.`;
}
