import type { InvariantDefinition } from '../../protocols/index.ts';
import { isContractLimit } from '../../scenario/model/contract-limits.ts';
import { listNodeNames } from '../../scenario/model/node-source.ts';
import type { RunSubject } from '../../scenario/model/subject.ts';
import { getRules, instantiateRules, RuleMonitor, type RuleSet } from '../checks/rule-monitor.ts';
import { SERVICE_INVARIANTS } from '../checks/service-monitor.ts';
import type { ServiceNodes } from './services.ts';

interface Definition extends RuleSet, Pick<ServiceNodes, 'nodes' | 'watched' | 'plan'> {
  readonly name: string;
}

/** Adds the user's rules and the checks of services to those that a contract has given the subject. */
export function withProcessChecks<Subject extends RunSubject>(
  subject: Subject,
  definition: Definition,
): Subject {
  const { name, nodes, watched, plan } = definition;
  const [always, eventually] = [definition.always, definition.eventually].map((rules) =>
    Object.keys(instantiateRules(rules)),
  ) as [string[], string[]];
  const names = listNodeNames(nodes);
  const serviceInvariants = (watched === undefined ? [] : SERVICE_INVARIANTS).filter(
    (invariant) => subject.contract === undefined || !isContractLimit(invariant.name),
  );
  const mayWait = subject.selfDriven || watched !== undefined || eventually.length > 0;
  const members: Partial<RunSubject> = {
    invariants: [
      ...subject.invariants,
      ...defineRules(subject, name, always, eventually),
      ...serviceInvariants,
    ],
    ...(!subject.selfDriven && { ownProperties: [...always, ...eventually] }),
    // Only the trace shows which request caused a side effect.
    needsTrace:
      subject.needsTrace ||
      (watched !== undefined && (subject.selfDriven || watched.done.size > 0)),
    hasEventualChecks: (monitor) =>
      subject.hasEventualChecks(monitor) ||
      (monitor !== null && getRules(monitor).hasEventualRules),
    createMonitor: (...args) => {
      const [, , , report, nowUs] = args;
      const rules = new RuleMonitor(definition, names, report, nowUs, watched, plan?.setupNodes);
      return rules.attachTo(subject.createMonitor(...args));
    },
    onEvent: (monitor) => {
      subject.onEvent?.(monitor);
      getRules(monitor).check();
    },
    onPhase: (monitor, phase) => {
      subject.onPhase?.(monitor, phase);
      if (phase === 'healed') getRules(monitor).onHeal();
    },
    onNodeChange: (monitor, node, change) => {
      subject.onNodeChange?.(monitor, node, change);
      if (change === 'crash') getRules(monitor).onCrash(node);
    },
    ...(mayWait && {
      listPending: (monitor) => [
        ...(subject.listPending?.(monitor) ?? []),
        ...getRules(monitor).unfinished(),
      ],
    }),
    checkRun: (monitor, ended) => [
      ...(subject.checkRun?.(monitor, ended) ?? []),
      ...(getRules(monitor).services?.checkEnd() ?? []),
    ],
  };
  return { ...subject, ...members };
}

/** A suite heals only a quorum in some runs, which then skip the `eventually` rules. */
export function defineRules(
  { selfDriven }: RunSubject,
  source: string,
  always: readonly string[],
  eventually: readonly string[],
): InvariantDefinition[] {
  return [...new Set([...always, ...eventually])].map((name) => ({
    name,
    statement: name,
    source,
    ...(!selfDriven && !always.includes(name) && { from: 'healed' as const }),
  }));
}
