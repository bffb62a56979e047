/** The fields of a request body, each with its JSON type if the source code states one. */
export type Fields = readonly (readonly [name: string, type: string | undefined])[];

const BODY = String.raw`(?:await\s+)?(?:(?:req|request)\.body\b|c\.req\.json\(\))`;
const DESTRUCTURED = new RegExp(String.raw`\{([^{}]*)\}\s*(?::[^=]*)?=\s*${BODY}`);
const PROPERTY = /\b(?:req|request)\.body\??\.(\w+)/g;
/** The handler of a route that is defined elsewhere: `..., controller.create)`. */
const NAMED_HANDLER = /^[^;{]*?[,(]\s*(?:\w+\.)?(\w+)\s*\)\s*(?:;|$|\n)/;
/** Ends at the next declaration that is not indented. */
const DECLARATION_END = /\n(?=const |export|function |async function |module\.)/;

/**
 * Guesses the fields of the body that a route reads.
 * @param route The source code from the route's declaration to the next one.
 * @param all The source code of the whole project.
 */
export function findBodyFields(route: string, all: string): Fields {
  const className = /@Body\([^)'"]*\)\s*\w+\s*:\s*(\w+)/.exec(route)?.[1];
  if (className !== undefined) return findClassFields(className, all);
  const name = NAMED_HANDLER.exec(route)?.[1];
  const definition =
    name === undefined
      ? undefined
      : new RegExp(`(?:const |function |exports\\.|async )${name}\\b([^]{0,2000})`).exec(all)?.[1];
  const handler = (definition ?? route).split(DECLARATION_END)[0]!;
  const names = [
    ...(DESTRUCTURED.exec(handler)?.[1]?.split(',') ?? []).map((one) => /^\s*(\w+)/.exec(one)?.[1]),
    ...[...handler.matchAll(PROPERTY)].map(([, field]) => field),
  ];
  return names.filter((field) => field !== undefined).map((field) => [field, undefined]);
}

/** Lists the required fields of a NestJS data transfer object. */
function findClassFields(name: string, all: string): Fields {
  const body = new RegExp(`class ${name}\\b[^{]*\\{(?!\\s*\\})([^]*?)\\n\\}`).exec(all)?.[1] ?? '';
  return [...body.matchAll(/(\w+)!?:\s*(string|number|boolean)\s*;/g)].map(([, field, type]) => [
    field!,
    type,
  ]);
}
