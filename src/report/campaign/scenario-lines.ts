import { getProtocolFile } from '../../scenario/index.ts';
import {
  isSuite,
  listIncompleteSearches,
  type CampaignEvaluation,
  type CampaignResult,
  type ScenarioResult,
} from '../../search/index.ts';
import { formatTable } from '../../util/index.ts';
import { summarizeAdmin } from '../text/evidence-lines.ts';
import {
  formatCount,
  getTextWidth,
  getVerdictSign,
  paint,
  visible,
  wrapMessage,
  type Style,
} from '../text/format.ts';

/** Formats one line for each suite or scenario. Only a campaign that passed gets check marks. */
export function formatScenarioLines(
  { tally, subjects }: CampaignResult,
  { scenarios, verdict }: CampaignEvaluation,
  style: Style,
  isVerbose: boolean,
): string[] {
  const shown = scenarios.filter(({ runs }) => runs > 0);
  if (shown.length === 0) return [];
  const incomplete = listIncompleteSearches(tally);
  const rows = shown.map((scenario) => {
    const { name, protocol, runs, faults } = scenario;
    const { document } = subjects[scenarios.indexOf(scenario)]!;
    const namesProtocol =
      isSuite(document) && getProtocolFile(protocol) !== null && protocol !== name;
    // The tally does not count the faults of an experiment.
    const hasFaultCount = faults !== undefined && tally.experimentRuns !== tally.runs;
    const remarks = [
      ...describeExcused(scenario),
      ...(incomplete.includes(name) ? ['not every single fault was tried'] : []),
      ...describeUndecided(scenario, isVerbose),
    ];
    return [
      namesProtocol ? `${name} (${protocol})` : name,
      formatCount(runs, 'run'),
      hasFaultCount ? formatCount(faults, 'fault') : '',
      remarks.join('; '),
    ].map((cell) => visible(cell));
  });
  const sign = verdict === 'passed' ? paint(style, 'green', getVerdictSign(style, 'holds')) : ' ';
  const width = getTextWidth(style) - 2;
  return formatTable(rows, { indent: 0 }).flatMap((row, index) => {
    const [first, ...rest] = wrapMessage(row, width, '  ');
    const admin = summarizeAdmin(Object.entries(tally.admin?.[shown[index]!.name] ?? {}));
    if (isVerbose && admin !== '') rest.push(...wrapMessage(`  ${admin}`, width, '    '));
    return [`${sign} ${first!}`, ...rest.map((line) => `  ${line}`)];
  });
}

/** Names a cause only if every excused run is known to have it. */
function describeExcused({
  excused = 0,
  excusedByFaults,
  excusedBySettings,
}: ScenarioResult): string[] {
  if (excused === 0) return [];
  const runs = formatCount(excused, 'run');
  if (excusedByFaults === excused) return [`${runs} had faults that it does not claim to survive`];
  const cause = excusedBySettings === excused ? 'settings' : 'design or settings';
  return [`${runs} had violations that its ${cause} allow`];
}

function describeUndecided(
  { undecided = 0, vacuous = 0 }: ScenarioResult,
  isVerbose: boolean,
): string[] {
  return [
    ...(undecided > 0 ? [`${formatCount(undecided, 'run')} inconclusive`] : []),
    ...(isVerbose && vacuous > 0
      ? [`${formatCount(vacuous, 'run')} gave some property nothing to check`]
      : []),
  ];
}
