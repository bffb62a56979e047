import type { CauseData, FaultData, PropertyData, RunHead } from '../../report/html/report-data.ts';

const NOT_CHECKED: CauseData = {
  faults: [],
  sentence:
    'Which faults the violation needs was not checked: this report was written without rerunning the scenario.',
};

/** Returns the cause to display, or null if nothing was violated or the run has no faults. */
export function getCause({ cause, properties, told: primary, faults }: RunHead): CauseData | null {
  if (properties[primary]?.verdict !== 'violated' || faults.length === 0) return null;
  return cause ?? NOT_CHECKED;
}

export function listProvenFaults({ cause, faults }: RunHead): FaultData[] {
  return faults.filter(({ id, startRow }) => startRow >= 0 && cause?.faults.includes(id) === true);
}

/** Returns the violation that the headline reports. */
export function findViolation({ properties, told: primary }: RunHead): PropertyData | undefined {
  return properties[primary]?.verdict === 'violated' ? properties[primary] : undefined;
}

/** Returns the faults in the causal past of the violation. */
export function listPastFaults({ past, faults }: RunHead): FaultData[] {
  return faults.filter(({ id, startRow }) => startRow >= 0 && past?.faults.includes(id) === true);
}

/** Each step of a built-in protocol gets a picture, so a page has room only for the best. */
const MAX_PICTURED_STEPS = 12;

export function listTellingSteps(past: RunHead['past']): NonNullable<RunHead['past']>['steps'] {
  return past?.steps.filter(({ rank = 0 }) => rank < MAX_PICTURED_STEPS) ?? [];
}
