// Overview: Observes class-validator, and the DTOs of NestJS handlers, which may have no validation.

import { isRecord } from '../../../../../util/index.ts';
import type { Place } from '../../observations.ts';
import type { FieldRecorder, Issue, PackageWatcher } from '../field-recorder.ts';
import { attempt, mapResults, observeCalls, readPath } from '../../patch.ts';
import { convertDto, type DtoMetadata } from './dto-schema.ts';

interface Failure {
  readonly property?: string;
  readonly constraints?: Readonly<Record<string, string>>;
  readonly children?: readonly Failure[];
}

/** A parameter of a NestJS handler, such as `@Body('user') user: UserDto`. */
interface Parameter {
  readonly type: number | string;
  readonly data?: unknown;
  readonly metatype?: unknown;
  readonly pipes: readonly object[];
}

/** The keys are the values of NestJS's `RouteParamtypes`. */
const PARAMETER_PLACES: Readonly<Record<string, Place>> = { 3: 'body', 4: 'query', 5: 'path' };

const PIPE_SCHEMAS: Readonly<Record<string, object>> = {
  ParseIntPipe: { type: 'integer' },
  ParseUUIDPipe: { type: 'string', format: 'uuid' },
};

export const watchClassValidator: PackageWatcher = (recorder, globals) => {
  const metadata: DtoMetadata = { globals };
  const onValidate = (_validator: unknown, object: object) => {
    const describe = () => convertDto(metadata, object.constructor);
    const { addIssues } = recorder.addValidation(object, describe);
    return (failures: readonly Failure[]) => {
      addIssues(listIssues(failures, []));
    };
  };
  return (file, exports) => {
    if (/\/class-validator\/.*\/MetadataStorage\.js$/.test(file))
      metadata.getRules = readPath(exports, 'getMetadataStorage') as never;
    else if (/\/class-validator\/.*\/Validator\.js$/.test(file))
      for (const method of ['coreValidate', 'validateSync'])
        observeCalls(readPath(exports, 'Validator.prototype'), method, onValidate);
    else if (/\/class-transformer\/(.*\/)?storage\.js$/.test(file))
      metadata.types = readPath(exports, 'defaultMetadataStorage') as never;
    else if (/\/class-transformer\/(.*\/)?ClassTransformer\.js$/.test(file))
      for (const method of ['plainToInstance', 'plainToClass']) {
        const prototype = readPath(exports, 'ClassTransformer.prototype');
        mapResults(prototype, method, (instance: object, _transformer, _dto, plain) => {
          recorder.tracker.addCopy(instance, plain);
        });
      }
    else if (file.endsWith('/@nestjs/core/router/router-execution-context.js'))
      watchParameters(recorder, metadata, readPath(exports, 'RouterExecutionContext.prototype'));
  };
};

function watchParameters(recorder: FieldRecorder, metadata: DtoMetadata, prototype: unknown): void {
  const addParameter = ({ type, data, metatype, pipes }: Parameter): void => {
    const place = PARAMETER_PLACES[type];
    if (place === undefined) return;
    const schema = { ...convertDto(metadata, metatype) };
    for (const pipe of pipes) Object.assign(schema, PIPE_SCHEMAS[pipe.constructor.name]);
    const { properties } = schema;
    if (Object.keys(isRecord(properties) ? properties : schema).length > 0)
      recorder.addSchema({ place, path: typeof data === 'string' ? [data] : [] }, schema);
  };
  type ApplyPipes = ((...args: unknown[]) => unknown) | null;
  mapResults(
    prototype,
    'createPipesFn',
    (apply: ApplyPipes, _context, _pipes, all: Parameter[]) => {
      if (apply === null) return undefined;
      return (...args: unknown[]) => {
        attempt(() => {
          all.forEach(addParameter);
        });
        return apply(...args);
      };
    },
  );
}

function listIssues(failures: readonly Failure[], parents: readonly string[]): Issue[] {
  return failures.flatMap(({ property, constraints = {}, children = [] }) => {
    const path = property === undefined ? parents : [...parents, property];
    const own = Object.values(constraints).map((message) => ({ path, message }));
    return [...own, ...listIssues(children, path)];
  });
}
