import type { Fault, Moment } from '../../sim/index.ts';
import type { Scenario } from '../model/scenario.ts';

/** Returns every start and end condition of the faults and the script. */
export function listMoments({ script }: Scenario, schedule: readonly Fault[]): Moment[] {
  return [
    ...[...schedule, ...script].map(({ start }) => start),
    ...schedule.flatMap(({ end }) => (end !== null && 'until' in end ? [end.until] : [])),
  ];
}

/** Returns true if a trigger or a required event names this mark. */
export function isMarkNamed(name: string, scenario: Scenario, schedule: readonly Fault[]): boolean {
  return (
    scenario.required.events.some((event) => event.kind === 'mark' && event.name === name) ||
    listMoments(scenario, schedule).some(
      (moment) => 'when' in moment && moment.when.kind === 'mark' && moment.when.mark === name,
    )
  );
}
