// Samples Stryker's mutants, and puts each of them behind a switch in the source.
import { createHash } from 'node:crypto';

import { Instrumenter } from '@stryker-mutator/instrumenter';

import { abbreviate, sliceSource } from './sources.mjs';

/** A change to what a node reports to monitors and readers is not a bug in the protocol. */
const REPORTING_CALL = /(^|[.#])(observer\??\.\w+|mark|invariant)$/;
const REPORTING_METHOD = /^(describe|format|list\w*Tables$|INNER_STATE$)/;
/** Only planted bugs call it. */
const PLANTED_FUNCTION = 'readDamageAsTorn';

function isReporting(path) {
  if (path.isCallExpression() || path.isOptionalCallExpression())
    return REPORTING_CALL.test(path.get('callee').getSource());
  if (path.isFunction()) return REPORTING_METHOD.test((path.node.key ?? path.node.id)?.name ?? '');
  if (path.isExpressionStatement()) return isReporting(path.get('expression'));
  if (path.isIfStatement()) return !path.node.alternate && isReporting(path.get('consequent'));
  if (!path.isBlockStatement()) return false;
  return path.node.body.length > 0 && path.get('body').every(isReporting);
}

const OPTIONS = {
  plugins: null,
  // Strings are texts, or tags that the compiler checks.
  excludedMutations: ['StringLiteral'],
  ignorers: [
    { shouldIgnore: (path) => (isReporting(path) ? 'reporting' : undefined) },
    { shouldIgnore: ({ node }) => (node.id?.name === PLANTED_FUNCTION ? 'planted' : undefined) },
  ],
  noHeader: true,
};
const SILENT = { debug() {}, info() {}, warn: console.warn, isDebugEnabled: () => false };

const OPERATOR_MUTATORS = /^(ConditionalExpression|(Equality|Logical|Arithmetic)Operator)$/;
/** Matches calls, assignments, statements and whatever else may have a side effect. */
const IMPURE =
  /[\w)\]>.!]\(|[^=!<>]=[^=]|<<=|>>=|\+\+|--|\.\.\.|[;`]|\b(yield|await|new|delete|case|default)\b/;

/**
 * Returns the number of mutants, the sample, and the instrumented text of its files. `names`
 * replaces the random sample, which a change to any file would shift. `ignorers` selects the code
 * that is left out.
 */
export async function sampleMutants(sources, seed, count, names, ignorers = OPTIONS.ignorers) {
  const { files, mutants } = await new Instrumenter(SILENT).instrument(
    sources.map(({ file, content }) => ({ name: file, content, mutate: true })),
    { ...OPTIONS, ignorers },
  );
  const population = mutants.filter(({ status }) => status !== 'Ignored');
  const sample = population
    .map((mutant) => [createHash('sha256').update(`${seed}/${mutant.id}`).digest('hex'), mutant])
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .slice(0, names === undefined ? count : Infinity)
    .map(([, { id, fileName, location, mutatorName, replacement }]) => {
      const { file, content, suites } = sources.find(({ file }) => file === fileName);
      const original = sliceSource(content, location, 0);
      const isPure = OPERATOR_MUTATORS.test(mutatorName) && !IMPURE.test(original);
      const isSame = isPure ? `, () => Object.is((${original}), (${replacement}))` : '';
      return {
        id: Number(id),
        file,
        suites,
        name: `${file}:${location.start.line + 1}:${location.start.column + 1} ${abbreviate(original)} -> ${abbreviate(replacement)}`,
        test: `isMutantActive(${id}${isSame})`,
      };
    })
    .filter(({ name }) => names?.includes(name) ?? true);
  const instrumented = files
    .filter(({ name }) => sample.some(({ file }) => file === name))
    .map(({ name, content }) => [name, keepSampledSwitches(name, content, sample)]);
  return { population: population.length, sample, files: new Map(instrumented) };
}

/** The other switches become constants, which the bundler removes. */
function keepSampledSwitches(name, content, sample) {
  const mutants = sample.filter(({ file }) => file === name);
  const code = content
    .replaceAll(/stryCov_9fa48\([^)]*\)/g, '0')
    .replaceAll(
      /stryMutAct_9fa48\("(\d+)"\)/g,
      (_, found) => mutants.find(({ id }) => id === Number(found))?.test ?? 'false',
    );
  const lost = mutants.find(({ test }) => !code.includes(test));
  if (lost !== undefined)
    throw new Error(`Stryker placed no switch for ${lost.name}: update the names in sample.mjs`);
  return code;
}
