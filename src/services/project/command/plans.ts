// Constructors of plans. They decide at once whatever does not depend on the run.

import type { CommandPlan, NodeStart } from '../../runtime/index.ts';

export const SUCCESS: CommandPlan = { kind: 'status', code: 0 };
export const FAILURE: CommandPlan = { kind: 'status', code: 1 };
/** Keeps the exit code of the previous step. */
export const KEEP: CommandPlan = { kind: 'sequence', steps: [] };
/** Leaves the shell with the exit code of the previous step. */
export const EXIT: CommandPlan = { kind: 'exit' };

export function sequence(plans: readonly CommandPlan[]): CommandPlan {
  const all = plans.flatMap((plan) => (plan.kind === 'sequence' ? plan.steps : [plan]));
  // An exit code matters only at the end, or to an `exit` that follows.
  const steps = all.filter(
    ({ kind }, index) => kind !== 'status' || (all[index + 1] ?? EXIT).kind === 'exit',
  );
  return steps.length === 1 ? steps[0]! : { kind: 'sequence', steps };
}

export function branch(test: CommandPlan, body: CommandPlan, otherwise: CommandPlan): CommandPlan {
  return test.kind === 'status'
    ? sequence([test, test.code === 0 ? body : otherwise])
    : { kind: 'if', test, body, otherwise };
}

/** Joins plans as `&&` does. */
export function chain(plans: readonly CommandPlan[]): CommandPlan {
  return plans.reduce((left, right) => branch(left, right, KEEP), SUCCESS);
}

/** Runs a plan in a shell of its own, which is all that an `exit` in it leaves. */
export function subshell(plan: CommandPlan): CommandPlan {
  const body = withoutFinalExit(plan);
  return hasExit(body) ? { kind: 'shell', body } : body;
}

function withoutFinalExit(plan: CommandPlan): CommandPlan {
  if (plan.kind === 'exit') return KEEP;
  if (plan.kind === 'if' && plan.body === KEEP && plan.otherwise === EXIT)
    return withoutFinalExit(plan.test);
  if (plan.kind !== 'sequence' || plan.steps.length === 0) return plan;
  return sequence([...plan.steps.slice(0, -1), withoutFinalExit(plan.steps.at(-1)!)]);
}

function listChildren(plan: CommandPlan): readonly CommandPlan[] {
  if (plan.kind === 'sequence') return plan.steps;
  if (plan.kind === 'if') return [plan.test, plan.body, plan.otherwise];
  if (plan.kind === 'while') return [plan.test, plan.body];
  return 'body' in plan ? [plan.body] : [];
}

export function hasExit(plan: CommandPlan): boolean {
  return plan.kind === 'exit' || (plan.kind !== 'shell' && listChildren(plan).some(hasExit));
}

export function alwaysExits(plan: CommandPlan): boolean {
  return plan.kind === 'exit' || (plan.kind === 'sequence' && plan.steps.some(alwaysExits));
}

export function listProcesses(plan: CommandPlan): NodeStart[] {
  return plan.kind === 'node' ? [plan.start] : listChildren(plan).flatMap(listProcesses);
}

/** Marks a plan whose failure the command handles, so that an exception in it is not a bug. */
export function allowFailure(body: CommandPlan): CommandPlan {
  return listProcesses(body).length === 0 ? body : { kind: 'may-fail', body };
}
