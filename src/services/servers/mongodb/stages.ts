import type { RandomStream } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { sum } from './arithmetic.ts';
import { fail, MongoFailure, notSimulated } from './errors.ts';
import { average, distinct, compileExpression, extreme, type Variables } from './expressions.ts';
import { compileFilter } from './filters.ts';
import { checkOperand } from './operands.ts';
import { projectPath, updatePath, splitPath, valueAt } from './paths.ts';
import { compileProjection, flatten } from './projections.ts';
import { REAL_ACCUMULATORS, REAL_STAGES } from './real-names.ts';
import { compileSort } from './sorting.ts';
import { toDocument, isDocument, isList, toKey, toNumber } from './values.ts';
import type { Document, Value } from './values.ts';

/** The context that pipeline stages need besides their input documents. */
export interface PipelineContext {
  readonly variables: Variables;
  readonly random: RandomStream;
  /** Returns the documents of another collection in the same database. */
  readonly from: (collection: string) => readonly Document[];
}

export type Stage = (documents: readonly Document[]) => readonly Document[];

/** Throws if MongoDB has no such stage. */
export function checkStageName(name: string): void {
  if (!stageFactories.has(name) && !REAL_STAGES.has(name))
    fail(40_324, `Unrecognized pipeline stage name: '${name}'`);
}

export function compilePipeline(stages: readonly Document[], context: PipelineContext): Stage {
  const steps = stages.map((stage) => {
    const [name = '', operand = null] = [...stage][0] ?? [];
    if (stage.size !== 1)
      fail(40_323, 'A pipeline stage specification object must contain exactly one field.');
    checkStageName(name);
    checkOperand('stage', name, operand);
    const make = stageFactories.get(name);
    if (make === undefined) throw notSimulated(`the stage ${name}`);
    return make(operand, context);
  });
  return (documents) => steps.reduce((rest, step) => step(rest), documents);
}

const bindDocument = (variables: Variables, document: Document): Variables =>
  new Map([...variables, ['ROOT', document], ['CURRENT', document]]);

type StageFactory = (operand: Value, context: PipelineContext) => Stage;

const replace: StageFactory = (operand, { variables }) => {
  const expression = compileExpression(operand);
  return (documents) =>
    documents.map((document) => {
      const root = expression(bindDocument(variables, document));
      if (!isDocument(root)) fail(40_228, "'newRoot' expression must evaluate to an object");
      return root;
    });
};

const addFields: StageFactory = (operand, { variables }) => {
  const fields = flatten(operand as Document).map(
    ([path, value]) => [path, compileExpression(value)] as const,
  );
  return (documents) =>
    documents.map((document) => {
      const seen = bindDocument(variables, document);
      return fields.reduce(
        (result, [path, expression]) => projectPath(result, path, expression(seen)),
        document,
      );
    });
};

/** Outputs one document for each item of an array. */
const unwind: StageFactory = (operand) => {
  const options: Document = isDocument(operand) ? operand : toDocument({ path: operand });
  const path = (options.get('path') as string).slice(1);
  const keepsEmpty = options.get('preserveNullAndEmptyArrays') === true;
  const index = options.get('includeArrayIndex') as string | undefined;
  return (documents) =>
    documents.flatMap((document) => {
      const value = valueAt(document, splitPath(path));
      const isEmpty =
        value === undefined || value === null || (isList(value) && value.length === 0);
      if (isEmpty && !keepsEmpty) return [];
      const items = isEmpty ? [value === null ? null : undefined] : isList(value) ? value : [value];
      return items.map((item, at) => {
        const one = updatePath(document, path, () => item);
        return index === undefined
          ? one
          : updatePath(one, index, () => (isList(value) && !isEmpty ? BigInt(at) : null));
      });
    });
};

const lookup: StageFactory = (operand, context) => {
  const options = operand as Document;
  const [name, local, foreign] = ['from', 'localField', 'foreignField'].map(
    (key) => options.get(key) as string | undefined,
  );
  const bound = [...((options.get('let') as Document | undefined) ?? new Map<string, Value>())].map(
    ([variable, value]) => [variable, compileExpression(value)] as const,
  );
  const stages = (options.get('pipeline') as readonly Document[] | undefined) ?? [];
  const target = options.get('as') as string;
  return (documents) =>
    documents.map((document) => {
      const seen = bindDocument(context.variables, document);
      let others = context.from(name!);
      if (local !== undefined) {
        const value = valueAt(document, splitPath(local)) ?? null;
        const query = toDocument({
          [foreign!]: toDocument({ $in: isList(value) ? value : [value] }),
        });
        others = others.filter(compileFilter(query));
      }
      const variables = new Map([
        ...context.variables,
        ...bound.map(([variable, expression]) => [variable, expression(seen)] as const),
      ]);
      const result = compilePipeline(stages, { ...context, variables })(others);
      return updatePath(document, target, () => [...result]);
    });
};

/** The accumulators of `$group`, which reduce a field's values within a group. */
const accumulators = new Map<string, (values: readonly (Value | undefined)[]) => Value>([
  ['$sum', sum],
  ['$avg', average],
  ['$min', (values) => extreme(values, 1)],
  ['$max', (values) => extreme(values, -1)],
  ['$first', (values) => values[0] ?? null],
  ['$last', (values) => values.at(-1) ?? null],
  ['$push', (values) => values.filter((value) => value !== undefined)],
  ['$addToSet', distinct],
  ['$count', (values) => values.length],
  ['$mergeObjects', (values) => new Map(values.filter(isDocument).flatMap((one) => [...one]))],
]);

const group: StageFactory = (operand, { variables, random }) => {
  const { _id: id, ...fields } = Object.fromEntries(operand as Document);
  const key = compileExpression(id ?? null);
  const computed = Object.entries(fields).map(([name, value]) => {
    const [kind = '', of = null] = isDocument(value) ? ([...value][0] ?? []) : [];
    const accumulate = accumulators.get(kind);
    if (accumulate === undefined)
      throw REAL_ACCUMULATORS.has(kind)
        ? notSimulated(`${kind} in $group`)
        : new MongoFailure(15_952, 'Location15952', `unknown group operator '${kind}'`);
    if (isList(of)) fail(40_237, `The ${kind} accumulator is a unary operator`);
    // MongoDB returns groups and set members in the order of a hash table.
    const shuffled = (values: readonly (Value | undefined)[]): Value =>
      random.shuffle(distinct(values));
    return {
      name,
      accumulate: kind === '$addToSet' ? shuffled : accumulate,
      expression: compileExpression(of),
    };
  });
  return (documents) => {
    const groups = new Map<string, { readonly id: Value; readonly members: Variables[] }>();
    for (const document of documents) {
      const seen = bindDocument(variables, document);
      const value = key(seen) ?? null;
      const known = getOrCreate(groups, toKey(value), () => ({ id: value, members: [] }));
      known.members.push(seen);
    }
    return random
      .shuffle([...groups.values()])
      .map(
        ({ id: value, members }) =>
          new Map([
            ['_id', value],
            ...computed.map(
              ({ name, accumulate, expression }) =>
                [name, accumulate(members.map(expression))] as const,
            ),
          ]),
      );
  };
};

const stageFactories = new Map<string, StageFactory>([
  [
    '$match',
    (operand, { variables }) => {
      const filter = compileFilter(operand as Document, variables);
      return (documents) => documents.filter(filter);
    },
  ],
  ['$sort', (operand) => (documents) => [...documents].sort(compileSort(operand as Document))],
  ['$limit', (operand) => (documents) => documents.slice(0, toNumber(operand))],
  ['$skip', (operand) => (documents) => documents.slice(toNumber(operand))],
  [
    '$project',
    (operand, { variables }) => {
      const project = compileProjection(operand as Document);
      return (documents) => documents.map((document) => project(document, variables));
    },
  ],
  ['$set', addFields],
  ['$addFields', addFields],
  [
    '$unset',
    (operand) => (documents) =>
      documents.map((document) =>
        (isList(operand) ? operand : [operand]).reduce<Document>(
          (rest, path) => projectPath(rest, path as string, undefined),
          document,
        ),
      ),
  ],
  ['$group', group],
  ['$unwind', unwind],
  ['$lookup', lookup],
  ['$replaceRoot', (operand, context) => replace((operand as Document).get('newRoot')!, context)],
  ['$replaceWith', replace],
  [
    '$count',
    (operand) => (documents) =>
      documents.length === 0 ? [] : [toDocument({ [operand as string]: documents.length })],
  ],
  [
    // Some drivers implement `estimatedDocumentCount()` with it.
    '$collStats',
    (operand) => {
      if (!isDocument(operand) || [...operand.keys()].join() !== 'count')
        throw notSimulated('the stage $collStats with other options than `count`');
      return (documents) => [toDocument({ count: documents.length })];
    },
  ],
  [
    '$sortByCount',
    (operand, context) => (documents) => {
      const counted = group(
        toDocument({ _id: operand, count: toDocument({ $sum: 1 }) }),
        context,
      )(documents);
      return [...counted].sort(compileSort(toDocument({ count: -1 })));
    },
  ],
  [
    '$facet',
    (operand, context) => {
      const facets = [...(operand as Document)].map(
        ([name, stages]) =>
          [name, compilePipeline(stages as readonly Document[], context)] as const,
      );
      return (documents) => [new Map(facets.map(([name, run]) => [name, [...run(documents)]]))];
    },
  ],
  [
    '$unionWith',
    (operand, context) => {
      const options = isDocument(operand) ? operand : toDocument({ coll: operand });
      const stages = (options.get('pipeline') as readonly Document[] | undefined) ?? [];
      const run = compilePipeline(stages, context);
      return (documents) => [...documents, ...run(context.from(options.get('coll') as string))];
    },
  ],
  [
    '$sample',
    (operand, { random }) =>
      (documents) =>
        random.shuffle(documents).slice(0, toNumber((operand as Document).get('size'))),
  ],
]);
