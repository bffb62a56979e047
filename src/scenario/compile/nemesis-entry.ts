import { compileNemesis } from './nemesis.ts';
import type { Scenario } from '../scenario.ts';
import { nemesisEntry, type ScenarioFile } from '../spec/schema.ts';

/** As the `nemesis:` of a scenario file: a profile by name, or one changed. */
export type NemesisEntry = NonNullable<ScenarioFile['nemesis']>;

/** @throws RangeError for what a scenario file would be refused for. */
export function nemesisOf(
  entry: NemesisEntry,
  clients: readonly string[],
  durationUs: number,
): NonNullable<Scenario['nemesis']> {
  const parsed = nemesisEntry.safeParse(entry);
  if (!parsed.success)
    throw new RangeError(`faults: ${parsed.error.issues.map(({ message }) => message).join('; ')}`);
  const refuse = (_path: unknown, message: string, fix: string): never => {
    throw new RangeError(`faults: ${message}: ${fix}`);
  };
  return compileNemesis(parsed.data, clients, durationUs, [], { add: refuse })!;
}
