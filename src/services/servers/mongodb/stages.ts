import type { RandomStream } from '../../../sim/engine/random.ts';
import { badValue, MongoFailure, notSimulated } from './errors.ts';
import { average, distinct, expressionOf, extreme, sum } from './expressions.ts';
import type { Variables } from './expressions.ts';
import { filterOf } from './filters.ts';
import { changed, partsOf, valueAt } from './paths.ts';
import { projectionOf } from './projections.ts';
import { REAL_ACCUMULATORS, REAL_STAGES } from './real-names.ts';
import { orderOf } from './sorting.ts';
import { documentOf, isDocument, isList, keyOf } from './values.ts';
import type { Document, Value } from './values.ts';

/** The context that pipeline stages need besides their input documents. */
export interface Surroundings {
  readonly variables: Variables;
  readonly random: RandomStream;
  /** Returns the documents of another collection in the same database. */
  readonly from: (collection: string) => readonly Document[];
}

export type Stage = (documents: readonly Document[]) => readonly Document[];

export function pipelineOf(stages: readonly Document[], surroundings: Surroundings): Stage {
  const steps = stages.map((stage) => {
    const [name = '', operand = null] = [...stage][0] ?? [];
    const make = makers.get(name);
    if (make === undefined)
      throw REAL_STAGES.has(name)
        ? notSimulated(`the stage ${name}`)
        : new MongoFailure(40_324, 'Location40324', `Unrecognized pipeline stage name: '${name}'`);
    return make(operand, surroundings);
  });
  return (documents) => steps.reduce((rest, step) => step(rest), documents);
}

const within = (variables: Variables, document: Document): Variables =>
  new Map([...variables, ['ROOT', document], ['CURRENT', document]]);

type Maker = (operand: Value, surroundings: Surroundings) => Stage;

const replace: Maker = (operand, { variables }) => {
  const expression = expressionOf(operand);
  return (documents) =>
    documents.map((document) => {
      const root = expression(within(variables, document));
      if (!isDocument(root)) throw badValue("'newRoot' expression must evaluate to an object");
      return root;
    });
};

const addFields: Maker = (operand, { variables }) => {
  const fields = [...(operand as Document)].map(
    ([path, value]) => [path, expressionOf(value)] as const,
  );
  return (documents) =>
    documents.map((document) => {
      const seen = within(variables, document);
      return fields.reduce(
        (result, [path, expression]) => changed(result, path, () => expression(seen)),
        document,
      );
    });
};

/** Outputs one document for each item of an array. */
const unwind: Maker = (operand) => {
  const options: Document = isDocument(operand) ? operand : documentOf({ path: operand });
  const path = (options.get('path') as string).slice(1);
  const keepsEmpty = options.get('preserveNullAndEmptyArrays') === true;
  const index = options.get('includeArrayIndex') as string | undefined;
  return (documents) =>
    documents.flatMap((document) => {
      const value = valueAt(document, partsOf(path));
      const isEmpty =
        value === undefined || value === null || (isList(value) && value.length === 0);
      if (isEmpty && !keepsEmpty) return [];
      const items = isEmpty ? [value === null ? null : undefined] : isList(value) ? value : [value];
      return items.map((item, at) => {
        const one = changed(document, path, () => item);
        return index === undefined
          ? one
          : changed(one, index, () => (isList(value) && !isEmpty ? at : null));
      });
    });
};

const lookup: Maker = (operand, surroundings) => {
  const options = operand as Document;
  const [name, local, foreign] = ['from', 'localField', 'foreignField'].map(
    (key) => options.get(key) as string | undefined,
  );
  const bound = [...((options.get('let') as Document | undefined) ?? new Map<string, Value>())].map(
    ([variable, value]) => [variable, expressionOf(value)] as const,
  );
  const stages = (options.get('pipeline') as readonly Document[] | undefined) ?? [];
  const target = options.get('as') as string;
  return (documents) =>
    documents.map((document) => {
      const seen = within(surroundings.variables, document);
      let others = surroundings.from(name!);
      if (local !== undefined) {
        const value = valueAt(document, partsOf(local)) ?? null;
        const query = documentOf({
          [foreign!]: documentOf({ $in: isList(value) ? value : [value] }),
        });
        others = others.filter(filterOf(query));
      }
      const variables = new Map([
        ...surroundings.variables,
        ...bound.map(([variable, expression]) => [variable, expression(seen)] as const),
      ]);
      const result = pipelineOf(stages, { ...surroundings, variables })(others);
      return changed(document, target, () => [...result]);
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

const group: Maker = (operand, { variables }) => {
  const { _id: id, ...fields } = Object.fromEntries(operand as Document);
  const key = expressionOf(id ?? null);
  const made = Object.entries(fields).map(([name, value]) => {
    const [kind = '', of = null] = isDocument(value) ? ([...value][0] ?? []) : [];
    const accumulate = accumulators.get(kind);
    if (accumulate === undefined)
      throw REAL_ACCUMULATORS.has(kind)
        ? notSimulated(`${kind} in $group`)
        : new MongoFailure(15_952, 'Location15952', `unknown group operator '${kind}'`);
    return { name, accumulate, expression: expressionOf(of) };
  });
  return (documents) => {
    const groups = new Map<string, { readonly id: Value; readonly members: Variables[] }>();
    for (const document of documents) {
      const seen = within(variables, document);
      const value = key(seen) ?? null;
      const known = groups.get(keyOf(value)) ?? { id: value, members: [] };
      groups.set(keyOf(value), known);
      known.members.push(seen);
    }
    return [...groups.values()].map(
      ({ id: value, members }) =>
        new Map([
          ['_id', value],
          ...made.map(
            ({ name, accumulate, expression }) =>
              [name, accumulate(members.map(expression))] as const,
          ),
        ]),
    );
  };
};

const makers = new Map<string, Maker>([
  [
    '$match',
    (operand, { variables }) => {
      const filter = filterOf(operand as Document, variables);
      return (documents) => documents.filter(filter);
    },
  ],
  ['$sort', (operand) => (documents) => [...documents].sort(orderOf(operand as Document))],
  ['$limit', (operand) => (documents) => documents.slice(0, Number(operand))],
  ['$skip', (operand) => (documents) => documents.slice(Number(operand))],
  [
    '$project',
    (operand, { variables }) => {
      const project = projectionOf(operand as Document);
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
          (rest, path) => changed(rest, path as string, () => undefined),
          document,
        ),
      ),
  ],
  ['$group', group],
  ['$unwind', unwind],
  ['$lookup', lookup],
  [
    '$replaceRoot',
    (operand, surroundings) => replace((operand as Document).get('newRoot')!, surroundings),
  ],
  ['$replaceWith', replace],
  [
    '$count',
    (operand) => (documents) =>
      documents.length === 0 ? [] : [documentOf({ [operand as string]: documents.length })],
  ],
  [
    '$sortByCount',
    (operand, surroundings) => (documents) => {
      const counted = group(
        documentOf({ _id: operand, count: documentOf({ $sum: 1 }) }),
        surroundings,
      )(documents);
      return [...counted].sort(orderOf(documentOf({ count: -1 })));
    },
  ],
  [
    '$facet',
    (operand, surroundings) => {
      const facets = [...(operand as Document)].map(
        ([name, stages]) =>
          [name, pipelineOf(stages as readonly Document[], surroundings)] as const,
      );
      return (documents) => [new Map(facets.map(([name, run]) => [name, [...run(documents)]]))];
    },
  ],
  [
    '$unionWith',
    (operand, surroundings) => {
      const options = isDocument(operand) ? operand : documentOf({ coll: operand });
      const stages = (options.get('pipeline') as readonly Document[] | undefined) ?? [];
      const run = pipelineOf(stages, surroundings);
      return (documents) => [
        ...documents,
        ...run(surroundings.from(options.get('coll') as string)),
      ];
    },
  ],
  [
    '$sample',
    (operand, { random }) =>
      (documents) =>
        random.shuffle(documents).slice(0, Number((operand as Document).get('size'))),
  ],
]);
