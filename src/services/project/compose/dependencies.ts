import { suggest } from '../../../util/index.ts';
import type { DependencyCondition } from '../service.ts';
import type { ComposeValue } from './compose-value.ts';
import type { ServiceDefinition } from './load-model.ts';

export interface Dependency {
  readonly name: string;
  readonly condition: DependencyCondition;
  readonly isRequired: boolean;
  readonly value: ComposeValue;
}

const CONDITIONS: ReadonlyMap<string, DependencyCondition> = new Map([
  ['service_started', 'started'],
  ['service_healthy', 'ready'],
  ['service_completed_successfully', 'completed'],
]);

/** Lists the entries of `depends_on`, and the dependencies that `links` implies. */
export function listDependencies(service: ComposeValue): Dependency[] {
  const linked = service
    .get('links')
    .items()
    .map((value): Dependency => {
      return {
        name: value.scalar().text.split(':')[0]!,
        condition: 'started',
        isRequired: true,
        value,
      };
    });
  const declared = [...service.get('depends_on').entries()].map(([name, value]): Dependency => {
    value.checkKeys(['condition', 'required', 'restart']);
    const written = value.get('condition').scalar().text || 'service_started';
    const condition = CONDITIONS.get(written);
    if (condition === undefined)
      return value
        .get('condition')
        .reject(`unknown condition "${written}"`, suggest(written, [...CONDITIONS.keys()]));
    return { name, condition, isRequired: value.get('required').flag(true), value };
  });
  return [...linked, ...declared];
}

/** Returns the services that have no profile or an active one, and checks their dependencies. */
export function selectServices(
  services: ReadonlyMap<string, ServiceDefinition>,
  profiles: readonly string[],
): ServiceDefinition[] {
  const isActive = ({ value }: ServiceDefinition): boolean => {
    const own = listProfiles(value);
    return own.length === 0 || profiles.includes('*') || own.some((one) => profiles.includes(one));
  };
  const selected = [...services.values()].filter(isActive);
  for (const { name, isRequired, value } of selected.flatMap((service) =>
    listDependencies(service.value),
  )) {
    const other = services.get(name);
    if (!isRequired) continue;
    if (other === undefined)
      return value.reject(`no service is named "${name}"`, suggest(name, [...services.keys()]));
    if (!isActive(other))
      value.reject(
        `${name} belongs to a profile that is not active`,
        `write compose: { file, profiles: ['${listProfiles(other.value)[0]!}'] }`,
      );
  }
  return selected;
}

export function listProfiles(service: ComposeValue): string[] {
  return service
    .get('profiles')
    .items()
    .map((item) => item.scalar().text);
}
