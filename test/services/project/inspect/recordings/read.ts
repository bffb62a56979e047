import { join } from 'node:path';

import { ProjectError } from '../../../../../src/services/project/files/index.ts';
import {
  readRecordedRequests,
  LargeInteger,
  RecordedValue,
  Reference,
  UniqueText,
  type Api,
  type RecordedApi,
} from '../../../../../src/services/project/index.ts';
import { createProject, type Files } from '../project-folder.ts';

/** Reads the first of these files. */
export function read(files: Files): RecordedApi {
  return readRecordedRequests(join(createProject(files), Object.keys(files)[0]!));
}

export function readError(files: Files): ProjectError {
  try {
    read(files);
  } catch (error) {
    if (error instanceof ProjectError) return error;
    throw error;
  }
  throw new Error('the file was accepted');
}

/** Writes placeholders as text: `user#@example.com`, `<recorded>` and `<POST /items data.id>`. */
export function show(value: unknown): unknown {
  const text = JSON.stringify(value, (_, one: unknown) => {
    if (one instanceof UniqueText) return `${one.prefix}#${one.suffix}`;
    if (one instanceof Reference) return `<${one.operation} ${one.path.join('.')}>`;
    if (one instanceof LargeInteger) return `${one.digits}n`;
    return one instanceof RecordedValue ? '<recorded>' : one;
  });
  return JSON.parse(text);
}

/** Maps each operation to the values that it sends. */
export function summarize({ operations }: Api): Record<string, unknown> {
  return Object.fromEntries(
    operations.map(({ method, path, parameters, body, isSecured }) => [
      `${method.toUpperCase()} ${path}`,
      show({
        ...Object.fromEntries(
          parameters.map(({ place, name, value }) => [`${place} ${name}`, value]),
        ),
        ...(body !== null && { body: body === 'unknown' ? body : body.value }),
        ...(isSecured && { isSecured }),
      }),
    ]),
  );
}
