import { z } from 'zod';

import { ScenarioError, suggest } from '../../util/index.ts';
import { PARSE_OPTIONS, Problems } from '../../scenario/spec/problems.ts';
import { listKeysAt } from '../../scenario/spec/schema-keys.ts';
import { parseDurationUs } from '../../scenario/spec/units.ts';
import type { DependencyCondition, LifecycleOptions } from '../project/index.ts';
import { getPlace, type LocatedKey } from './origin.ts';
import type { PlannedService } from './plan.ts';
import { lifecycleShape } from '../spec/lifecycle-schema.ts';

const servicesSchema = z.object({ services: z.record(z.string(), z.object(lifecycleShape)) });

export function listDependencies({
  dependsOn = [],
}: LifecycleOptions): (readonly [name: string, condition: DependencyCondition])[] {
  return Array.isArray(dependsOn)
    ? dependsOn.map((name: string) => [name, 'ready'] as const)
    : Object.entries(dependsOn as Readonly<Record<string, DependencyCondition>>);
}

/** @throws ScenarioError for the first service whose lifecycle options cannot be followed. */
export function checkLifecycle(services: readonly PlannedService[]): void {
  for (const service of services) checkSchema(service);
  for (const service of services) {
    checkDependencies(service, services);
    checkReadiness(service);
    if (service.job === true && ['always', 'unless-stopped'].includes(service.restart ?? 'no'))
      reject(
        service,
        'restart',
        `a job with restart: ${service.restart!} would never complete`,
        'write restart: on-failure, or remove `restart`',
      );
  }
  const checked = new Set<PlannedService>();
  for (const service of services) checkCycles([service], services, checked);
}

function checkSchema(service: PlannedService): void {
  const value = { services: { [service.name]: service } };
  const { file, line } = getPlace(service.origin);
  const problems = new Problems(file, { value, locate: () => ({ line, column: 1 }) });
  const issues = servicesSchema.safeParse(value, PARSE_OPTIONS).error?.issues ?? [];
  problems.addSchemaIssues(issues, (path) => listKeysAt(path, servicesSchema));
  problems.throwIfAny();
}

function checkDependencies(service: PlannedService, services: readonly PlannedService[]): void {
  for (const [name, condition] of listDependencies(service)) {
    const dependency = services.find((other) => other.name === name);
    if (dependency === undefined) {
      const others = services.filter((other) => other !== service).map((other) => other.name);
      const fix = others.length === 0 ? 'add it to the services' : suggest(name, others);
      reject(service, 'dependsOn', `unknown service "${name}"`, fix);
    }
    if (condition === 'completed' && dependency.job !== true)
      reject(
        service,
        'dependsOn',
        `${name} is not a job, so it never completes`,
        `wait until it is ready instead${dependency.isProgram ? `, or set job: true on ${name}` : ''}`,
      );
  }
}

function checkReadiness(service: PlannedService): void {
  const { http, port, log, command, interval, timeout } = service.ready ?? {};
  const checks = Object.entries({ http, port: http === undefined ? port : undefined, log, command })
    .filter(([, value]) => value !== undefined)
    .map(([key]) => `\`${key}\``);
  if (checks.length > 1)
    reject(service, 'ready', `${checks.join(' and ')} are different checks`, 'keep one of them');
  if (service.job === true && checks.length > 0)
    reject(
      service,
      'ready',
      'a job has no health check, because it is done when it exits with code 0',
      `remove ${checks[0]!}`,
    );
  if (interval !== undefined && (http ?? command) === undefined)
    reject(service, 'ready', '`interval` applies only to `http` and `command`', 'remove it');
  for (const [key, time] of Object.entries({ interval, timeout }))
    if (time !== undefined && parseDurationUs(time) === 0)
      reject(service, 'ready', `\`${key}\` is zero`, 'write a longer time, such as 1s');
}

/** Searches depth first. `path` ends with the service to search from. */
function checkCycles(
  path: readonly PlannedService[],
  services: readonly PlannedService[],
  checked: Set<PlannedService>,
): void {
  const service = path.at(-1)!;
  if (checked.has(service)) return;
  for (const [name] of listDependencies(service)) {
    const dependency = services.find((other) => other.name === name)!;
    if (path.includes(dependency)) {
      const cycle = [service, ...path.slice(path.indexOf(dependency))].map((one) => one.name);
      reject(
        service,
        'dependsOn',
        `dependency cycle: ${cycle.join(' -> ')}`,
        'remove one of these dependencies, and let that service retry its connection instead',
      );
    }
    checkCycles([...path, dependency], services, checked);
  }
  checked.add(service);
}

function reject(
  { name, origin }: PlannedService,
  key: LocatedKey | 'restart',
  message: string,
  fix: string,
): never {
  const { file, line } = getPlace(origin, key === 'restart' ? undefined : key);
  throw new ScenarioError(file, [
    { line, column: 1, path: `services.${name}.${key}`, message, fix },
  ]);
}
