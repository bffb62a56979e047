import { findShapeProblem, SPECIFICATION_SHAPE, type Model } from '../../../checker/index.ts';
import { has, importFile, listExportedValues } from './import-file.ts';
import { ModuleError } from '../../../search/index.ts';

/**
 * Loads the sequential specification that a file exports: the one named `wanted`, or else the
 * default or only one.
 * @throws ModuleError
 */
export async function loadSpecification(path: string, wanted?: string): Promise<Model> {
  const exported = await importFile(path);
  const found = listExportedValues(exported).filter(looksLikeSpecification);
  const expected = `Expected \`export default ${SPECIFICATION_SHAPE}\``;
  if (found.length === 0)
    throw new ModuleError(path, `the file exports no data type specification. ${expected}`);
  for (const one of found) {
    const problem = findShapeProblem(one);
    if (problem === undefined) continue;
    const name = has(one, 'name') ? ` ${JSON.stringify(one.name)}` : '';
    throw new ModuleError(path, `the specification${name} is invalid: ${problem}. ${expected}`);
  }
  const models = found as readonly Model[];
  const defaultModel = models.find((model) => model === exported['default']);
  const model =
    wanted === undefined
      ? (defaultModel ?? (models.length === 1 ? models[0] : undefined))
      : models.find(({ name }) => name === wanted);
  if (model !== undefined) return model;
  const names = models.map(({ name }) => name).join(', ');
  throw new ModuleError(
    path,
    wanted === undefined
      ? `the file exports several specifications: choose one of ${names}, as in ${path}:${models[0]!.name}`
      : `no specification named "${wanted}": the file exports ${names}`,
  );
}

/** Returns whether a value looks like a specification, even an incomplete one. */
function looksLikeSpecification(value: unknown): value is object {
  const parts = ['functions', 'init', 'step'].filter((part) => has(value, part));
  return parts.length >= 2 || (parts.length === 1 && has(value, 'name'));
}
