import { CHECKPOINT_EVENTS } from '../../sim/engine/trace.ts';
import { BUG_ACTS } from './property-names.ts';
import { MeasuredRun } from '../metrics/run-figures.ts';
import type { PropertyResult, RunResult } from '../run/run-result.ts';
import type { RunOptions } from '../run/run.ts';
import { RunUnderWay } from '../run/run-under-way.ts';

/** Events between two looks at whether the runs still are one. */
const LOOK_EVENTS = 8 * CHECKPOINT_EVENTS;

/**
 * Whether the planted bugs of a run that broke nothing ever acted: the same seed runs without each of them, and a bug acted
 * when that makes another run. A twin is given up where the two part, so a bug that acts early costs little.
 */
export class BugTwins {
  readonly #result: RunResult;
  readonly #options: RunOptions;
  /** Bugs that have not been compared yet; the first is under way. */
  readonly #left: string[];
  readonly #idle: string[] = [];
  #twin: RunUnderWay | null = null;
  #events = 0;

  constructor(result: RunResult, options: RunOptions) {
    this.#result = result;
    this.#options = options;
    this.#left = isAsked(result, options) ? bugsOf(result) : [];
  }

  /** Goes on for a while; true when all has been compared. */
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

  /** The run, with what was found. */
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
          : `the planted ${idle.length === 1 ? 'bug' : 'bugs'} ${idle.join(', ')} never acted: correct code makes the very same run.`,
      because:
        idle.length === 0
          ? []
          : [
              'What this run shows, correct code shows too. Make what the bug needs happen (`splitbrain zoo` lists it), or leave out `bug:`.',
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

/** A bug that broke something has acted; a run that was cut short may not have come to where it acts; half a hash may not show it. */
function isAsked({ scenario, properties }: RunResult, options: RunOptions): boolean {
  return (
    scenario.bug !== null &&
    options.judgeBug !== false &&
    options.verdictsOnly !== true &&
    options.untilEvent === undefined &&
    properties.every(({ verdict }) => verdict !== 'violated' && verdict !== 'inconclusive')
  );
}
