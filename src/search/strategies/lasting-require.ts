import type { ScenarioDocument } from '../documents/document.ts';
import { omit } from '../documents/omit.ts';

/**
 * The document with what it requires under any configuration: that operations were served while faults went on. How its script
 * ends, what is sent how often and what is measured belong to its own configuration, links and faults, not to drawn ones.
 */
export function withLastingRequire(document: ScenarioDocument): ScenarioDocument {
  const { okDuringFaults } = document.require ?? {};
  const rest = omit(document, 'require');
  return okDuringFaults === undefined ? rest : { ...rest, require: { okDuringFaults } };
}
