import type { NodeHost, RunNote, Simulation } from '../../sim/index.ts';
import type { Scenario } from '../model/scenario.ts';
import type { RunSubject } from '../model/subject.ts';
import type { Attempts } from '../run/client-driver.ts';
import type { FollowUps, NextStep } from '../run/follow-up.ts';
import type { RunOptions } from '../run/run-options.ts';
import type { PropertyResult, RunResult } from '../run/run-result.ts';
import type { World } from '../run/world.ts';
import type { CheckResult, Findings } from './check-result.ts';
import type { FailureStory } from '../run/failure-story.ts';
import type { ServiceSummary } from '../run/request-counts.ts';
import type { RouteCount } from '../run/route-counts.ts';

/** Explains a failure in the subject's own terms, in place of the events and states that led to it. */
export interface Storyteller {
  /** Records what a story needs. It never changes the run. */
  readonly prepare: (world: World) => void;
  /** Whether the run came far enough to have a story. */
  canExplain(world: World): boolean;
  /** @param result A run with a full trace, which `prepare` has seen. */
  explain(result: RunResult, property: PropertyResult): FailureStory | null;
}

/**
 * The only way in which a run reaches the checks in `services`. The members are in the order of their
 * first call. The optional ones concern the user's own clients, which a contract replaces.
 * @internal
 */
export interface ServiceChecks {
  /** Returns the steps of the experiment that replaces the run, or null for an ordinary run. */
  startExperiment?(scenario: Scenario, options: RunOptions): Generator<NextStep, RunResult> | null;
  /** Adds the schedule of a planned run or of `auto`. */
  chooseFaults?(scenario: Scenario, options: RunOptions): RunOptions;
  /** Starts recording, before the first event. It never changes the run. */
  observe?(world: World): void;
  /** Counts the outcomes of a client's HTTP requests. Returns null for any other node. */
  countAttempts?(host: NodeHost): (Attempts & { readonly hasFinished: boolean }) | null;
  /**
   * Calls `then` once the restarted services listen again, or have had the time to.
   * @param awaitRestarts Waits for the processes that crash in the meantime.
   */
  awaitPorts(
    simulation: Simulation,
    then: () => void,
    awaitRestarts: (next: () => void) => void,
  ): void;
  /** Stops the run, after waiting for slow requests and running the user's invariants. */
  finish(world: World): void;
  /** Whether {@link finish} is in progress. */
  isFinishing(world: World): boolean;
  checkInvariants(world: World): Findings;
  /** Names a node in the place of a failure. */
  nameService?(simulation: Simulation, node: number): string;
  /** Returns the entry file of a service's node. */
  findEntry?(simulation: Simulation, node: number): string | undefined;
  /** Decides whether the run tested the services. Returns null if it has none. */
  checkCoverage?(world: World): CheckResult | null;
  /** @param reports The run's properties, which the notes do not repeat. */
  listNotes(world: World, reports: readonly PropertyResult[]): RunNote[];
  /** Adds the verdicts of the checks that continue the run, or that compare it with others. */
  followUp(finished: RunResult, options: RunOptions): FollowUps;
  /** Counts the clients' requests. Returns null if the run had no services. */
  summarize?(simulation: Simulation): ServiceSummary | null;
  countRoutes?(world: World): RouteCount[];
  readonly storyteller?: Storyteller;
}

/** `model` cannot declare this member, because its type refers to the world of a run. @internal */
export interface CheckedSubject<Monitor = unknown> extends RunSubject<Monitor> {
  readonly serviceChecks: ServiceChecks;
}

/** Returns undefined for a protocol. */
export function findServiceChecks({ subject }: Scenario): ServiceChecks | undefined {
  return (subject as Partial<CheckedSubject>).serviceChecks;
}

export function findStoryteller(scenario: Scenario): Storyteller | undefined {
  return findServiceChecks(scenario)?.storyteller;
}

/** Returns the outcomes of the requests to each route. */
export function countRoutes(world: World): RouteCount[] {
  return findServiceChecks(world.scenario)?.countRoutes?.(world) ?? [];
}

export function summarizeServices({ scenario, simulation }: World): ServiceSummary | null {
  return findServiceChecks(scenario)?.summarize?.(simulation) ?? null;
}

/** Stops the run: a protocol at once, and services after their final checks. */
export function finishRun(world: World): void {
  const services = findServiceChecks(world.scenario);
  if (services === undefined) world.simulation.stop();
  else services.finish(world);
}
