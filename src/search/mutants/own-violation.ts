import { runScenario, type RunResult } from '../../scenario/index.ts';
import { omit } from '../../util/index.ts';
import { listViolations, type Failure } from '../campaign/signature.ts';
import {
  compileDocument,
  withDocument,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';

/**
 * Returns a violation of the planted bug's run that the correct code does not have with the same
 * seed. A violation that both have must not stop either run, because it would hide the later ones.
 */
export function findBugViolation(
  subject: Subject,
  result: RunResult,
  invariants: boolean,
): Failure | undefined {
  const violations = listViolations(result);
  if (violations.length === 0) return undefined;
  const listAll = (document: ScenarioDocument): Failure[] => {
    const scenario = compileDocument(withDocument(subject, { ...document, runToEnd: true }));
    return listViolations(
      runScenario(scenario, { seed: result.seed, invariants, judgeBug: false }),
    );
  };
  const usual = listAll(omit(subject.document, 'bug'));
  const isOwn = ({ signature }: Failure): boolean =>
    usual.every((one) => one.signature !== signature);
  return (
    violations.find(isOwn) ??
    (result.world.isStoppedByViolation ? listAll(subject.document).find(isOwn) : undefined)
  );
}
