import { CONSISTENCIES } from '../../../checker/index.ts';
import type { PropertyData } from '../../../report/html/report-data.ts';
import type { RunModel } from '../../model/run-model.ts';
import { findCursorAt, hasHappened } from '../../model/cursor.ts';

export interface Violation {
  /** The displayed name of the property. */
  readonly name: string;
  readonly property: PropertyData;
  /** The time of the event that the property's sentence describes. */
  readonly timeUs: number;
  /** The row of that event, or -1. */
  readonly row: number;
  /** The earliest time at which the property is known to be violated. */
  readonly sinceUs: number;
}

export function isConsistency(name: string): boolean {
  return (CONSISTENCIES as readonly string[]).includes(name);
}

/** Lists the violations up to a position. The one that the run reports comes first. */
export function listViolations(
  model: RunModel,
  untilUs = Infinity,
  untilRow = Infinity,
): Violation[] {
  const { properties, told, operations } = model.data.head;
  return properties
    .filter(({ verdict }) => verdict === 'violated')
    .sort((a, b) => Number(b === properties[told]) - Number(a === properties[told]))
    .map((property) => {
      const row = findRow(model, property);
      const timeUs = row < 0 ? model.endUs : model.timeUs(row);
      // The checker reports a small counterexample, which need not be the first.
      const stale =
        property.name === 'linearizable'
          ? operations.find(({ staleUs = 0 }) => staleUs > 0)
          : undefined;
      const sinceUs = Math.min(timeUs, stale?.completeUs ?? Infinity);
      return { name: property.name, property, timeUs, row, sinceUs };
    })
    .filter(({ sinceUs, timeUs, row }) =>
      hasHappened({ timeUs: untilUs, row: untilRow }, sinceUs, sinceUs < timeUs ? -1 : row),
    );
}

function findRow(model: RunModel, property: PropertyData): number {
  const { properties, told, violationRow } = model.data.head;
  if (property === properties[told] && violationRow >= 0) return violationRow;
  if (isConsistency(property.name) && property.operations.length > 0)
    return Math.max(
      ...property.operations.map((index) => model.operation(index)?.completeRow ?? -1),
    );
  if (property.occurredUs !== undefined) return findCursorAt(model, property.occurredUs).row;
  return property.event === null ? -1 : model.rowOfEvent(property.event);
}

/** Lists the displayed names of the properties that were checked and hold. */
export function listPassed({ data }: RunModel): string[] {
  return data.head.properties
    .filter(({ verdict, notJudged }) => verdict === 'holds' && notJudged === undefined)
    .map(({ name }) => name);
}

export function putTopicsFirst(
  violations: readonly Violation[],
  topics: readonly string[],
): Violation[] {
  return violations.toSorted(
    (a, b) => Number(topics.includes(b.name)) - Number(topics.includes(a.name)),
  );
}
