import { RandomStream, type Fault } from '../../sim/index.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import { BASELINE_SEED, getBaseline } from './baseline.ts';
import { ScheduleBuilder } from './schedule-builder.ts';
import { createSystemModel, type FaultWindow } from './system-model.ts';
import { drawTheme, THEME_CYCLE } from './themes.ts';

/** A seed that is not a number gets a random place in the cycle of themes. */
const MAX_RANDOM_INDEX = 1_000_000;

/** Returns the scenario's scheduled faults, followed by those that `auto` draws for the seed. */
export function createAutoSchedule(scenario: Scenario, seed: string): readonly Fault[] {
  const window = getFaultWindow(scenario);
  const system = createSystemModel(
    scenario,
    getBaseline(scenario, BASELINE_SEED, { sites: false }),
    window,
  );
  // A service that fails during set-up leaves nothing to aim at. The run reports that failure.
  if (system.services.length === 0) return scenario.faults;
  const random = new RandomStream(seed, 'faults/auto/schedule');
  const themes = THEME_CYCLE.filter(({ applies }) => applies(system));
  const index = /^[1-9]\d{0,14}$/.test(seed) ? Number(seed) - 1 : random.below(MAX_RANDOM_INDEX);
  const theme = themes[index % themes.length]!;
  const taken = scenario.faults.map(({ id }) => id);
  const schedule = new ScheduleBuilder(system, window, random, taken);
  const cycle = Math.floor(index / themes.length);
  const places = [...themes.keys()].filter((place) => themes[place] === theme);
  drawTheme(theme, schedule, cycle, cycle * places.length + places.indexOf(index % themes.length));
  return [...scenario.faults, ...schedule.faults];
}

/** With `until`, the second half of the remaining time is left for recovery. */
export function getFaultWindow({ nemesis, durationUs }: Scenario): FaultWindow {
  const untilUs = Math.min(nemesis?.untilUs ?? durationUs, durationUs);
  const endUs = untilUs + Math.floor((durationUs - untilUs) / 2);
  return { fromUs: nemesis?.fromUs ?? 0, untilUs, endUs };
}
