import type { Parameter } from '../operation.ts';
import { Hidden, isEmail } from './redactor.ts';
import { decodeText } from './response-values.ts';
import { isGenerated, isSecretValue } from './secret-values.ts';
import type { ApiRequest } from './select-requests.ts';
import type { ValueConverter } from './value-converter.ts';
import { MARKER } from './variables.ts';

const SECRET_PARENT =
  /token|secret|password|reset|verif|confirm|invit|activat|keys?$|hooks?$|session|magic/i;
/** The segment after one of these is a route, even if a user has the same name. */
const PREFIX = /^(?:|api|v\d+)$/i;
/** The usual ids are shorter than this, except for a UUID. */
const MIN_TOKEN_LENGTH = 32;

/** Replaces each segment that identifies something with a `{parameter}`. */
export function readPathTemplate(
  request: ApiRequest,
  converter: ValueConverter,
): { readonly path: string; readonly parameters: readonly Parameter[] } {
  const parameters: Parameter[] = [];
  const add = (wanted: string, value: unknown): string => {
    const base = wanted.replaceAll(/\W/g, '') || 'id';
    let name = base;
    for (let count = 2; parameters.some((one) => one.name === name); count += 1)
      name = `${base}${count}`;
    parameters.push({ name, place: 'path', value });
    return `{${name}}`;
  };
  const segments = request.path.split('/');
  const template = segments.map((segment, at) => {
    const parent = segments[at - 1] ?? '';
    if (segment.includes('\ufdd0'))
      return segment.replace(MARKER, (marker) => {
        const { name } = converter.variables.getBinding(marker) ?? { name: '' };
        return add(name, converter.convertParameter(name || 'id', marker, request));
      });
    const written = /^(?::(\w+)|\{(\w+)\})$/.exec(segment);
    if (written !== null) {
      const name = written[1] ?? written[2]!;
      return add(
        name,
        converter.convertParameter(name, converter.variables.mark({ name }), request),
      );
    }
    const text = decodeText(segment);
    const isId = /^\d+$/.test(text) || isGenerated(text) || isShortId(text);
    const origin =
      isId || !PREFIX.test(parent) ? converter.findOrigin(parent, text, request, true) : null;
    if (origin !== null) return add(origin.name.replace(/^_/, ''), origin.value);
    if (isEmail(text)) return add('email', converter.redactor.redact('email', text));
    if (isToken(text, parent, isId) || converter.redactor.containsSecret(text))
      return add('token', new Hidden('token', text));
    return isId ? add('id', text) : segment.replaceAll(/[{}]/g, encodeURIComponent);
  });
  return { path: template.join('/'), parameters };
}

/** Matches `a8Kx2Qp` and `ord_1042`, but not `oauth2`, `v1beta1` or `base64`. */
function isShortId(text: string): boolean {
  if (!/^[\w-]{5,64}$/.test(text) || /^v\d/.test(text)) return false;
  return (
    /\d{3}|[-_]\d+$|\d[a-z]+\d/i.test(text.replace(/^sha\d+$/, '')) ||
    /^(?=.*\d)(?=.*[a-z][A-Z])/.test(text)
  );
}

function isToken(text: string, parent: string, isId: boolean): boolean {
  if (isSecretValue('id', text) || /;.*=/.test(text)) return true;
  if (SECRET_PARENT.test(parent)) return (isId && text.length >= 6) || /^\w{16,}$/.test(text);
  return text.length >= MIN_TOKEN_LENGTH && isSecretValue('', text);
}
