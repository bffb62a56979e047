import {
  getStrategy,
  isSuite,
  describeMissedFaults,
  listUnchecked,
  type CampaignResult,
  type Omission,
  findRunSubject,
} from '../../search/index.ts';
import { UNCHECKED_HISTORY, UNTESTED_HISTORY } from '../../scenario/index.ts';
import { listCampaignNotes } from '../text/note-lines.ts';
import { runsBuiltIn } from './campaign-coverage.ts';

/** Returns the caveats that concern the campaign itself, as opposed to its runs. */
export function listCampaignCaveats({
  plan,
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
    ...(plan.removedStrategy === undefined ? [] : [describeRemovedStrategy(plan.removedStrategy)]),
    ...(replacedWorkers > 0 ? [describeReplacedWorkers(replacedWorkers)] : []),
    ...(hasUnknownInputs
      ? [
          'Some results come from another version of splitbrain, so they may be about other code or checks. To be sure, run these seeds again.',
        ]
      : []),
  ];
}

function describeRemovedStrategy(name: string): string {
  return `The strategy ${name} was removed, so commands with --strategy ${name} need the release that ran these seeds. Their shrunk scenarios and run folders still replay.`;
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
  if (getStrategy(plan.strategy).smallRuns === 'enumerates')
    return ['Every run used the same settings. Add --swarm to cover each pair of settings.'];
  return [
    'Every run used the same settings. Add --swarm to vary the topology, network, load and `config`.',
  ];
}

/** Describes what the user chose to leave out. The other omissions are reasons for the verdict. */
export function describeSkipped(omissions: readonly Omission[]): string[] {
  return omissions.flatMap(({ isIntended, reason }) =>
    isIntended === true ? `Skipped: ${reason}` : [],
  );
}

/** Notes about a gap that depends on the seed. */
const OCCASIONAL_KINDS: readonly string[] = [UNTESTED_HISTORY, 'unchecked-writes'];

/** Notes that say only what was not tested, so they cannot help to understand a failure. */
const COVERAGE_KINDS: readonly string[] = [
  ...OCCASIONAL_KINDS,
  UNCHECKED_HISTORY,
  'adapter',
  'fault-cannot-act',
  'serialized-transactions',
];

/** Lists the notes of the runs. Without `isVerbose`, only those that the user can act on. */
export function listRunNotes(
  { tally, subjects }: CampaignResult,
  { isVerbose, hasFailed }: { readonly isVerbose: boolean; readonly hasFailed: boolean },
): string[] {
  const notes = (tally.notes ?? []).filter(({ kind, runs, scenario, isDetail }) => {
    if (isVerbose) return true;
    if (isDetail === true || (hasFailed && COVERAGE_KINDS.includes(kind))) return false;
    const subject = subjects.find(({ document }) => document.name === scenario);
    // The user chose neither the settings nor the faults of a suite.
    if (subject !== undefined && isSuite(subject.document))
      if (runsBuiltIn(subject) || kind === 'fault-cannot-act') return false;
    return !OCCASIONAL_KINDS.includes(kind) || runs >= tally.runs / subjects.length;
  });
  const unchecked = isVerbose || !hasFailed ? describeUnchecked(tally) : [];
  return [...listCampaignNotes({ ...tally, notes }), ...unchecked];
}

export function describeUnchecked(tally: CampaignResult['tally']): string[] {
  return [
    ...describeMissedFaults(tally, Object.keys(tally.scenarios ?? {}).length > 1),
    ...listUnchecked(tally).map(
      ({ scenario, property, reason }) => `No run of ${scenario} checked ${property}: ${reason}.`,
    ),
  ];
}
