import { BUILT_IN_DESCRIPTIONS, getVerdictLabel, type RunResult } from '../../scenario/index.ts';
import {
  formatSeconds,
  getTextWidth,
  getVerdictSign,
  visible,
  wrapAfterLabel,
  type Style,
} from './format.ts';

const WIDTH = 100;
const MAX_EVENTS = 24;

/**
 * Formats what the scenario expects of a run that passed: the events, outcomes and states that
 * `require:` lists. `all` removes the limit on the number of events.
 */
export function formatKeyEvents(
  { world, scenario }: RunResult,
  style: Style,
  all: boolean,
): string[] {
  const { moments, absentEvents, states } = world.required;
  const shown = moments.slice(0, all ? Infinity : MAX_EVENTS);
  const left = moments.length - shown.length;
  const rows = [
    ...shown.map(({ timeUs, text }) => [formatSeconds(timeUs), text] as const),
    ...(left === 0 ? [] : [['', `(and ${left} more: -v lists them)`] as const]),
    ...absentEvents.map((text) => ['overall', text] as const),
    ...groupByState(states).map((text) => [formatSeconds(scenario.durationUs), text] as const),
  ];
  const width = Math.max(0, ...rows.map(([time]) => time.length));
  return rows.flatMap(([time, text]) =>
    wrapAfterLabel(`    ${time.padStart(width)}  `, visible(text), getTextWidth(style, WIDTH)),
  );
}

/** Returns one line for each distinct state: `state of s2, s3: follower t1`. */
function groupByState(states: ReadonlyMap<string, string>): string[] {
  const servers = new Map<string, string[]>();
  for (const [server, state] of states) servers.set(state, [...(servers.get(state) ?? []), server]);
  return [...servers].map(([state, names]) => `state of ${names.join(', ')}: ${state}`);
}

/** Formats the properties that the scenario declares to hold, each with its statement. */
export function formatDeclaredProperties(
  { properties, scenario }: RunResult,
  style: Style,
  indent = '    ',
): string[] {
  return properties
    .filter((one) => scenario.declared[one.name] === 'holds' && getVerdictLabel(one) === 'holds')
    .flatMap(({ name }) => {
      const statement =
        scenario.subject.invariants.find((one) => one.name === name)?.statement ??
        BUILT_IN_DESCRIPTIONS[name] ??
        name;
      const text = `${name} holds${statement === name ? '' : `: ${statement}`}`;
      const label = `${indent}${getVerdictSign(style, 'holds')} `;
      return wrapAfterLabel(label, visible(text), getTextWidth(style, WIDTH));
    });
}
