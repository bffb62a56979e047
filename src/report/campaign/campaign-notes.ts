import {
  isSuite,
  describeMissedFaults,
  listUnchecked,
  type CampaignResult,
  type Omission,
  findRunSubject,
} from '../../search/index.ts';
import { UNTESTED_HISTORY } from '../../scenario/index.ts';
import { displayName } from '../../util/index.ts';
import { listCampaignNotes } from '../text/note-lines.ts';

/** Returns the caveats that concern the campaign itself, as opposed to its runs. */
export function listCampaignCaveats({
  positions,
  replacedWorkers = 0,
  hasUnknownInputs = false,
}: CampaignResult): string[] {
  return [
    ...(positions === undefined
      ? []
      : [
          `--seeds ${positions} selects by position among seeds, planned runs and experiments. To run the seeds with these numbers, add --strategy random.`,
        ]),
    ...(replacedWorkers > 0 ? [describeReplacedWorkers(replacedWorkers)] : []),
    ...(hasUnknownInputs
      ? [
          'Some results come from another version of splitbrain, so they may be about other code or checks. To be sure, run these seeds again.',
        ]
      : []),
  ];
}

export function describeReplacedWorkers(count: number): string {
  const replaced =
    count === 1
      ? '1 worker was replaced because it'
      : `${count} workers were replaced because they`;
  return `${replaced} ran out of heap memory. The results so far were kept.`;
}

/** Returns a hint for a campaign that passed, if `--swarm` would widen its search of a protocol. */
export function suggestSwarm({ plan, subjects, tally }: CampaignResult): string[] {
  const hasProtocol = subjects.some(
    (one) => !isSuite(one.document) && findRunSubject(one)?.selfDriven === false,
  );
  if (plan.swarm || !hasProtocol || tally.runs === 0) return [];
  if (plan.strategy === 'systematic')
    return [
      'Every run used the settings of its scenario. Add --swarm to cover each pair of settings.',
    ];
  return [
    'Every run used the settings of its scenario. Add --swarm to vary the topology, network, load and features too: some bugs need idle clients or a bare majority.',
  ];
}

/** Describes what the user chose to leave out. The other omissions are reasons for the verdict. */
export function describeSkipped(omissions: readonly Omission[]): string[] {
  return omissions.flatMap(({ isIntended, reason }) =>
    isIntended === true ? `Skipped: ${reason}` : [],
  );
}

/** Lists the notes of the runs. That a suite generated some runs without a read is only a detail. */
export function listRunNotes({ tally, subjects }: CampaignResult, isVerbose: boolean): string[] {
  const isBrief = !isVerbose && subjects.every(({ document }) => isSuite(document));
  const notes = (tally.notes ?? []).filter(
    ({ kind, runs }) =>
      !isBrief || kind !== UNTESTED_HISTORY || runs >= tally.runs / subjects.length,
  );
  return [...listCampaignNotes({ ...tally, notes }), ...describeUnchecked(tally)];
}

export function describeUnchecked(tally: CampaignResult['tally']): string[] {
  return [
    ...describeMissedFaults(tally, Object.keys(tally.scenarios ?? {}).length > 1),
    ...listUnchecked(tally).map(
      ({ scenario, property, reason }) =>
        `No run of ${scenario} checked ${displayName(property)}: ${reason}.`,
    ),
  ];
}
