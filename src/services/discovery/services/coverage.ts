import { isSent, type ClientPlan } from '../client-plan.ts';
import type { Exploration } from '../explore.ts';

const LIST = new Intl.ListFormat('en');

/** Says which services the client calls, and why it leaves the others untested. */
export function describeServices(
  { services, target, lessons }: Exploration,
  plan: ClientPlan,
): string[] {
  if (services.length < 2) return [];
  const called = new Set(
    [...plan.steps, ...plan.login.values(), ...plan.shared.values()].map(
      ({ template }) => (template.service ?? target).split(':')[0]!,
    ),
  );
  const isTested = ({ service, names, gateways }: Exploration['services'][number]): boolean =>
    called.has(service) || (gateways.length > 0 && names.some((name) => isSent(plan, name)));
  const forwarded = services
    .filter((one) => isTested(one) && !called.has(one.service))
    .map(({ service }) => service);
  const untested = services
    .filter((one) => !isTested(one))
    .map(({ service, names, isGateway }) => {
      const isTried = lessons.some(({ endpoint }) => names.includes(endpoint.name));
      const reason = isTried
        ? 'the client sends none of its operations'
        : isGateway
          ? 'the client sends no request through it'
          : names.length > 0
            ? 'none of its operations was tried'
            : 'none of its operations is known';
      return `${service} is not tested unless another service calls it, because ${reason}.`;
    });
  const through =
    forwarded.length === 0 ? '' : `, and reaches ${LIST.format(forwarded)} through a gateway`;
  return [
    ...(called.size === 0 ? [] : [`The client calls ${LIST.format(called)}${through}.`]),
    ...untested,
  ];
}
