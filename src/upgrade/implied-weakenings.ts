// Up to 0.6.0, the settings of a built-in protocol implied its assumptions and excuses. A stored run
// keeps its meaning by having them written down.

import { parseDocument } from 'yaml';

export interface Weakenings {
  readonly assumes: readonly string[];
  readonly mayFail: readonly string[];
}

/** Returns what the settings of a scenario's text implied, or null if it does not compile. */
export type FindWeakenings = (text: string) => Weakenings | null;

export function writeImpliedWeakenings(text: string, find: FindWeakenings): string {
  const { assumes = [], mayFail = [] } = find(text) ?? {};
  if (assumes.length + mayFail.length === 0) return text;
  const yaml = parseDocument(text);
  if (assumes.length > 0) yaml.set('assumes', yaml.createNode(assumes, { flow: true }));
  for (const property of mayFail) yaml.setIn(['properties', property], 'may-fail');
  return yaml.toString({ lineWidth: 0 });
}
