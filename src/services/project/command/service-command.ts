import type { LifecycleOptions } from '../service.ts';
import { ProjectError, showPath } from '../files/index.ts';
import { resolveCommand, type ResolvedCommand, type StartOptions } from './resolve-command.ts';

/**
 * Resolves the command of a service, and reports a problem under the service's name.
 * @throws TypeError
 */
export function resolveServiceCommand(
  name: string,
  service: StartOptions & LifecycleOptions,
): ResolvedCommand {
  try {
    return resolveCommand(service);
  } catch (error) {
    if (!(error instanceof ProjectError)) throw error;
    const { origin } = service;
    const line = (error.key === 'command' ? origin?.lines?.command : undefined) ?? origin?.line;
    const place =
      origin === undefined ? '' : `${showPath(origin.file)}${line === 0 ? '' : `:${line}`}: `;
    const key = error.key === 'env' ? `env.${error.variable}` : error.key;
    throw new TypeError(`${place}services.${name}.${key}: ${error.problem}. ${error.fix}`, {
      cause: error,
    });
  }
}

/** Returns the notes about the parts of a command that a run leaves out. */
export function describeOmissions(name: string, { ignored, skipped }: ResolvedCommand): string[] {
  return [
    ...(ignored.length === 0
      ? []
      : [`These settings of ${name} have no effect in a simulation: ${ignored.join(', ')}.`]),
    ...(skipped.length === 0
      ? []
      : [
          `${name} started from the existing files, without these build steps: ${skipped.join(', ')}.`,
        ]),
  ];
}
