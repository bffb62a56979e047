import { listOwnMarks, type CampaignResult } from '../../search/index.ts';
import { findNearest } from '../../util/index.ts';
import { formatCount } from '../text/format.ts';

const MAX_SHOWN_MARKS = 5;

/** Describes the marks of the user's programs: all that no run reached, and then the rarest. */
export function describeMarks({ tally, subjects }: CampaignResult, isVerbose: boolean): string[] {
  return subjects.flatMap(({ document }) => {
    const counts = listOwnMarks(tally, document.name);
    const reached = counts.filter(({ runs }) => runs > 0).sort((a, b) => a.runs - b.runs);
    const names = reached.map(({ name }) => name);
    const shown = isVerbose ? reached : reached.slice(0, MAX_SHOWN_MARKS);
    const describeMissed = (name: string): string => {
      const use = document.requiredMarks?.includes(name) === true ? 'is required' : 'is a trigger';
      const nearest = findNearest(name, names);
      const hint = nearest === null ? '' : `. Did you mean "${nearest}"?`;
      return `"${name}" ${use}, but no run reached it${hint}`;
    };
    return [
      ...counts.filter(({ runs }) => runs === 0).map(({ name }) => describeMissed(name)),
      ...shown.map(
        ({ name, runs, seed }) => `"${name}" in ${formatCount(runs, 'run')} (seed ${seed!})`,
      ),
      ...(shown.length < reached.length
        ? [`${reached.length - shown.length} more (-v lists them)`]
        : []),
    ].map((text) => (subjects.length === 1 ? text : `${document.name}: ${text}`));
  });
}
