// Overview: Reads the chains that express-validator 5 to 7 leaves on a request after running them.

import type { IncomingMessage } from 'node:http';

import { addToGroup } from '../../../../../util/index.ts';
import type { JsonSchema, Place } from '../../observations.ts';
import type { FieldRecorder } from '../field-recorder.ts';
import { PLACES } from '../find-origins.ts';
import { buildObject, type Field } from '../json-schema.ts';
import { readPath } from '../../patch.ts';
import { convertRule } from './validator-rules.ts';

/** A validator, a sanitizer or a condition. */
interface Step {
  readonly validator?: () => unknown;
  readonly options?: readonly unknown[];
  readonly negated?: boolean;
}

interface Failure {
  readonly path?: string;
  /** The name before version 7. */
  readonly param?: string;
  readonly msg: unknown;
  /** The failures of the alternatives of `oneOf`. */
  readonly nestedErrors?: readonly (Failure | Failure[])[];
}

interface Context {
  readonly fields: readonly string[];
  readonly locations: readonly string[];
  readonly optional?: unknown;
  readonly stack?: readonly Step[];
  readonly errors?: readonly Failure[];
  /** The name of `stack` in version 5. */
  readonly validators?: readonly Step[];
}

interface ValidatedRequest extends IncomingMessage {
  readonly 'express-validator#contexts'?: readonly Context[];
  readonly _validationContexts?: readonly Context[];
  readonly _validationErrors?: readonly Failure[];
}

/** These rules are anonymous functions, so only their source identifies them. */
const ANONYMOUS_RULES: readonly (readonly [RegExp, string])[] = [
  [/^value => typeof value === 'string'/, 'isString'],
  [/^value => typeof value === 'object'/, 'isObject'],
  [/^value => Array\.isArray\(value\)/, 'isArray'],
  [/return value === true \|\| value === false/, 'isBoolean'],
];

export function readExpressValidator(recorder: FieldRecorder, request: ValidatedRequest): void {
  const contexts = request['express-validator#contexts'] ?? request._validationContexts ?? [];
  const fields = new Map<Place, Field[]>();
  for (const context of contexts) {
    const steps = context.stack ?? context.validators ?? [];
    const schema = Object.assign({}, ...steps.map(convertStep)) as JsonSchema;
    const isRequired =
      !context.optional &&
      steps.some(({ validator }) => validator !== undefined) &&
      !steps.some((step) => step.constructor.name.endsWith('Condition'));
    // A chain such as `body('role').not().exists()` or `isEmpty()` forbids its field.
    if (steps.some(forbidsValue)) continue;
    for (const field of context.fields) {
      const place = PLACES[chooseLocation(recorder, request, context.locations, field)];
      if (place !== undefined)
        addToGroup(fields, place, { path: split(field), schema, isRequired });
    }
  }
  for (const [place, group] of fields) recorder.addSchema({ place, path: [] }, buildObject(group));

  const failures = request._validationErrors ?? contexts.flatMap(({ errors = [] }) => errors);
  for (const { path, param, msg } of failures.flatMap(
    (each) => each.nestedErrors?.flat() ?? each,
  )) {
    const message = typeof msg === 'string' ? msg : JSON.stringify(msg);
    recorder.addIssue({ path: split(path ?? param ?? ''), message });
  }
}

/** `check()` accepts a field in any location. */
function chooseLocation(
  recorder: FieldRecorder,
  request: IncomingMessage,
  locations: readonly string[],
  field: string,
): string {
  const params = recorder.tracker.unwrap(readPath(request, 'params'));
  const usual = request.method === 'GET' ? 'query' : 'body';
  const preferred = readPath(params, field) === undefined ? usual : 'params';
  return locations.includes(preferred) ? preferred : (locations[0] ?? '');
}

function forbidsValue({ validator, negated }: Step): boolean {
  if (!negated) return validator?.name === 'isEmpty';
  return /^(value => value !== undefined$|function existsValidator)/.test(String(validator));
}

function convertStep({ validator, options = [], negated }: Step): JsonSchema {
  if (validator === undefined || negated) return {};
  const anonymous = ANONYMOUS_RULES.find(([source]) => source.test(String(validator)));
  return convertRule(anonymous?.[1] ?? validator.name, options);
}

function split(field: string): string[] {
  return field.match(/[^.[\]]+/g) ?? [];
}
