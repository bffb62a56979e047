import { CHECKPOINT_EVENTS } from '../../sim/engine/trace.ts';
import { BUG_ACTS } from './property-names.ts';
import { MeasuredRun } from '../metrics/run-figures.ts';
import type { PropertyResult, RunResult } from '../run/run-result.ts';
import type { RunOptions } from '../run/run.ts';
import { RunUnderWay } from '../run/run-under-way.ts';

/** The number of events between two comparisons of the runs' checkpoints. */
const LOOK_EVENTS = 8 * CHECKPOINT_EVENTS;

/**
 * Checks whether each planted bug of a passing run was triggered. It repeats the seed without the
 * bug (a control run): the bug was triggered if the trace hashes differ. A control run stops at the
 * first differing checkpoint, so a bug that triggers early costs little.
 */
export class BugTwins {
  readonly #result: RunResult;
  readonly #options: RunOptions;
  /** The bugs that remain to be compared. The current control run is for the first one. */
  readonly #left: string[];
  readonly #idle: string[] = [];
  #twin: RunUnderWay | null = null;
  #events = 0;

  constructor(result: RunResult, options: RunOptions) {
    this.#result = result;
    this.#options = options;
    this.#left = isAsked(result, options) ? bugsOf(result) : [];
  }

  /** Runs the next batch of events. Returns true once every bug has been compared. */
  advance(): boolean {
    const [bug] = this.#left;
    if (bug === undefined) return true;
    this.#twin ??= this.#without(bug);
    this.#events += LOOK_EVENTS;
    const ended = this.#twin.advance(this.#events);
    const parted = this.#hasParted(this.#twin, ended);
    if (!ended && !parted) return false;
    if (!parted) this.#idle.push(bug);
    this.#left.shift();
    this.#twin = null;
    this.#events = 0;
    return this.#left.length === 0;
  }

  /** Returns the run's result with the `bug-acts` property added. */
  judged(): RunResult {
    const { scenario, properties, world, history } = this.#result;
    if (!isAsked(this.#result, this.#options)) return this.#result;
    const idle = this.#idle;
    const verdict: PropertyResult = {
      name: BUG_ACTS,
      declared: scenario.declared[BUG_ACTS] ?? 'holds',
      verdict: idle.length === 0 ? 'holds' : 'vacuous',
      sentence:
        idle.length === 0
          ? ''
          : `the planted ${idle.length === 1 ? 'bug' : 'bugs'} ${idle.join(', ')} ${idle.length === 1 ? 'was' : 'were'} never triggered: the correct code produces an identical run.`,
      because:
        idle.length === 0
          ? []
          : [
              'Add the faults or operations that trigger the bug (`splitbrain mutants` lists them), or remove `bug:`.',
            ],
      operations: [],
      event: null,
      procedure: 'run without the bug',
    };
    return Object.assign(new MeasuredRun(world, history), this.#result, {
      properties: [...properties, verdict],
    });
  }

  #without(bug: string): RunUnderWay {
    const { scenario, schedule } = this.#result;
    const others = bugsOf(this.#result).filter((other) => other !== bug);
    const { seed, invariants = true, freeze = false } = this.#options;
    return new RunUnderWay(
      { ...scenario, bug: others.length === 0 ? null : others.join('+') },
      { seed, invariants, freeze, schedule },
    );
  }

  #hasParted({ trace }: RunUnderWay, ended: boolean): boolean {
    if (ended) return trace.hash() !== this.#result.hash;
    const seen = trace.checkpoints();
    const last = seen.at(-1);
    return last !== undefined && this.#result.checkpoints[seen.length - 1]?.hash !== last.hash;
  }
}

function bugsOf({ scenario }: RunResult): string[] {
  return scenario.bug === null ? [] : scenario.bug.split('+');
}

/**
 * Returns false if a control run is unnecessary or unreliable: a violation already shows that the
 * bug was triggered, a truncated run may end before the trigger, and a `verdictsOnly` hash omits
 * payloads.
 */
function isAsked({ scenario, properties }: RunResult, options: RunOptions): boolean {
  return (
    scenario.bug !== null &&
    options.judgeBug !== false &&
    options.verdictsOnly !== true &&
    options.untilEvent === undefined &&
    properties.every(({ verdict }) => verdict !== 'violated' && verdict !== 'inconclusive')
  );
}
