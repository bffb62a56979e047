import { EPOCH_MS, type Fault } from '../../sim/index.ts';

/** A time needs its offset, because each service may have another time zone. */
export const DATE_PATTERN: RegExp =
  /^\d{4}-\d\d-\d\d(T\d\d:\d\d(:\d\d(\.\d{1,3})?)?(Z|[+-]\d\d:\d\d))?$/;
export const MIN_DATE_MS: number = Date.UTC(1971, 0, 1);
/** MongoDB's timestamps end soon after. */
export const MAX_DATE_MS: number = Date.UTC(2101, 0, 1) - 1;

/** The text must match {@link DATE_PATTERN}. */
export function isValidDate(text: string): boolean {
  const [ms, day] = [Date.parse(text), text.slice(0, 10)];
  // `Date.parse` takes February 30 for a day in March.
  return ms >= MIN_DATE_MS && ms <= MAX_DATE_MS && writeDate(Date.parse(day)).startsWith(day);
}

export function writeDate(ms: number): string {
  return new Date(ms).toISOString().replace('.000Z', 'Z');
}

/** Returns the start date of a run: that of a `start-date` fault, the scenario's, or the default. */
export function getStartDateMs(
  scenario: { readonly startDateMs?: number; readonly faults: readonly Fault[] },
  schedule: readonly Fault[] = scenario.faults,
): number {
  for (const { action } of schedule) if (action.kind === 'start-date') return action.dateMs;
  return scenario.startDateMs ?? EPOCH_MS;
}
